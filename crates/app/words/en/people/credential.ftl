# Names
noun-credential = sign-in credential
noun-factor_rule = rule for two-step sign-in
holding-credential = Your authenticator apps, passkeys, recovery codes and link to the county account; you can see and remove them under Two-step sign-in
credential-kind-app = Authenticator app
credential-kind-passkey = Passkey
credential-kind-recovery = Recovery codes
credential-kind-provider = County account

# The second step
factor-step-title = One more step
factor-code = Code
factor-code-hint = The 6 digits in your authenticator app. Without your phone, type one of your printed recovery codes
factor-recovery-hint = 16 digits from your sheet; each code works once
factor-lost = If you lost both the phone and the recovery codes, ask the township or county that made your account for a reset.

# The owner's page
factor-title = Two-step sign-in
factor-link = Authenticator app, passkeys, recovery codes
factor-none = Two-step sign-in is not set up.
factor-owed = The county requires two-step sign-in for your account. Add an authenticator app or a passkey, and you can go on working.
factor-was-reset = An officer reset your two-step sign-in on { $day }. If you did not ask for that, tell the county at once.
factor-since = added on { $day }
factor-remove = Remove
factor-name = A name for it (optional)
factor-name-hint = For example: my phone, office computer
factor-done-added = It is added.
factor-done-removed = It is removed, and you are signed out on your other devices.
factor-done-linked = It is linked. You can sign in with it from now on.
factor-done-recovered = You used up one recovery code. If your phone is lost, add the new one and remove the old one.
factor-confirm-title = First confirm that it is you
factor-confirm-text = Any one way is enough. You can then add, remove or change things for { $minutes } minutes.
factor-confirm-password = Confirm with the password
factor-confirm-demo = Confirm; a demo role has no password
factor-confirm-code = Confirm with the code
factor-password-wrong = That is not your password.
factor-kept-what = The keys for checking, the names you give them and the day you add them. Your fingerprint and screen lock stay on your device
factor-kept-why = To know that it is you who signs in
factor-kept-until = Until you remove them or the account is closed
factor-kept-who = You. The township and county that make accounts see only which kinds you have

# Authenticator apps
factor-app-text = An app on your phone shows 6 new digits every half minute. It needs no network.
factor-app-add = Add an authenticator app
factor-app-scan = Open an authenticator app on your phone and scan this code with it. Let nobody else photograph it.
factor-app-qr = QR code for the authenticator app
factor-app-type = If you cannot scan it, type this key into the app and choose the time-based kind:
factor-app-open = Open in the app on this phone
factor-app-code-hint = The 6 digits that the app shows now
factor-app-go = Check and add
factor-app-wrong = That does not fit. Type the 6 digits that the app shows now, and check that your phone’s clock is right.

# Passkeys
factor-passkey-text = It uses the fingerprint or screen lock of your phone or computer, or a security key. Do not add one on a shared computer.
factor-passkey-add = Add a passkey
factor-passkey-use = Use a passkey
factor-passkey-failed = That did not work. It was cancelled, it took too long, or this device does not fit. You can try again.
factor-passkey-no-browser = This browser cannot use passkeys here. Use another browser, an authenticator app or a recovery code.
factor-passkey-no-address = Passkeys do not work at this address: they need https and a host name. Authenticator apps and recovery codes work as usual.

# Recovery codes
factor-recovery-once = Two-step sign-in is on. These codes are shown only this once, so print or copy them now.
factor-recovery-how = When you do not have your phone, type one of these at the second step of signing in. Each works once. Lock this sheet away, apart from your password.
factor-recovery-kept = I have put them away
factor-recovery-left = { $n } left
factor-recovery-renew = Replace them with new ones

# Resets
factor-reset = Somebody lost their phone
factor-reset-text = First make sure, in person or by telephone, that the owner is asking. A reset removes the account’s apps, passkeys, recovery codes and link to the county account, and signs it out everywhere. The password stays. The record says that you did it.
factor-reset-go = Reset two-step sign-in
factor-reset-done = It is reset. Ask the owner to sign in with the password now and set it up again. An owner without a password needs a link.

# The county's rule
factor-rule-title = Who must use two-step sign-in
factor-rule-advice = A password alone now opens residents’ data. We advise requiring two-step sign-in of staff.
factor-rule-go = Decide on two-step sign-in
factor-rule-undecided = The county has not decided, so everybody chooses.
factor-rule-state = Since { $day }: { $who }
factor-rule-text = It applies at once: staff who lack it must add an authenticator app or a passkey before they can work. Tell them first. Residents sign in as before.
factor-rule-who = Require it of
factor-rule-posts = These can see persons’ data: { $posts }.
factor-required-nobody = Nobody; everybody chooses
factor-required-persons = Those who can see persons’ data
factor-required-staff = All staff
factor-rule-save = Save the rule
factor-rule-done = The rule is saved.
factor-rule-find = Find the account
factor-rule-unknown = Nobody has this staff name.
factor-rule-provider = Staff can sign in with { $name }. Those who use two-step sign-in take the second step here afterwards.
factor-rule-provider-counts = Staff can sign in with { $name }. If it checked a second factor, they skip the second step here. They still need a factor here, which guards the password.

# The identity provider
provider-name = County account
provider-none = No county account is connected here. Staff sign in with a password.
provider-go = Sign in with { $name }
provider-link-go = Link { $name }
provider-confirm-go = Confirm with { $name }
provider-or-password = Or set a password below. A password also works while the county account is out of reach.
provider-no-password = You have no password yet.
provider-loses-form = Your unsent form cannot come along this way. To keep it, sign in with the password.
provider-linked = It is linked, and you can sign in with it.
provider-not-linked = It is not linked. Once it is, you can sign in with it. Your posts stay the same.
provider-unlink = Remove the link
provider-down = { $name } cannot be reached just now. Sign in with your password, or try again later.
provider-refused = { $name } did not confirm who you are. Try again, or sign in with your password.
provider-unlinked = { $name } knows you, but is not linked to an account here. Sign in with your password and link it under Two-step sign-in. Without a password, ask the township or county for a link.
provider-unconfirmed = Sign in anew at { $name }, with the account that you linked.
provider-stale = Nothing was linked: { $name } used an earlier sign-in, which may be somebody else's. Sign out there, then link again.
provider-no-time = Nothing was linked: { $name } did not say when you signed in. Ask its administrator to send auth_time in the token.

# Refusals
refusal-credential-code-format = A code from the app has 6 digits, and a recovery code has 16.
refusal-credential-code-wrong = That code is wrong. Check your phone’s clock. A recovery code works only once.
refusal-credential-code-used = That code was used already. Wait for the app to show the next one.
refusal-credential-too-many-tries = Too many codes were wrong. Try again in a quarter of an hour, or else tomorrow, or use a recovery code or a passkey. If it was not you, change your password.
refusal-credential-passkey = The passkey did not pass the check. Try again, or use another way.
refusal-credential-expired = This step took too long or was done already. Please begin again.
refusal-credential-unconfirmed = Confirm that it is you before you change this.
refusal-credential-too-many = You can have at most { $max } apps and passkeys. Remove one first.
refusal-credential-taken = It belongs to an account here already.
refusal-credential-linked = Your account is linked already. Remove that link first.
refusal-credential-no-factor = Add an authenticator app or a passkey first. Recovery codes come with it.
refusal-credential-last-factor = The county requires two-step sign-in of you. Add another one before you remove this one.
refusal-credential-last-way-in = You could not sign in without it. Set a password first.
refusal-credential-own-reset = Change your own factors under Two-step sign-in.
refusal-credential-owed = The county requires two-step sign-in for your account. Go to the home page, where you are asked to add an authenticator app or a passkey.
refusal-factor-rule-own-first = Set up your own before you require it of others.
provider-cannot-confirm = { $name } does not say when you signed in, so it cannot confirm you. Use your password. If you have none, ask the township or county for a link and set one.
