place-near = Near me
place-month = { $n ->
    [1] Jan
    [2] Feb
    [3] Mar
    [4] Apr
    [5] May
    [6] Jun
    [7] Jul
    [8] Aug
    [9] Sep
    [10] Oct
    [11] Nov
   *[12] Dec
}
place-raise = Say something
place-talking = Under discussion
place-settled = Decided
place-act-none = Nothing is waiting for you.
place-changes = Changing in { $name }
place-sign-in = Sign in to take part
place-sign-in-how = No account? Ask a grid worker or the committee.
agenda-today = Today
agenda-tomorrow = Tomorrow
agenda-later = Later
agenda-open = Optional
agenda-open-label = Optional: come if you like
agenda-owed = Owed
agenda-owed-label = Owed by the village
agenda-until = until { $day }
agenda-more = { $n } more
week-title = This week
week-link = Print this week
week-soon = Coming up
week-asked = You can take part
week-none = Nothing is planned for this week.
week-more = { $n } more: scan the code or ask
week-offline = No internet needed
week-ask = Ask the committee or a grid worker
week-scan = Scan the code for the latest
week-qr = QR code of this place's home page
week-replace = Replace this sheet on { $day }
place-first = Nobody has reported anything yet
place-first-text = Small things near home count too: roads, ditches, lights, water, a place for children to play. The committee answers.
place-first-helper = If you would rather not write on a phone, tell a grid worker or hand in a note.
place-townships = Choose your township
place-villages = Choose your village or community
place-hamlets = Choose your hamlet
place-answer-due = The committee should answer by { $day }
days-left = { $n ->
    [one] { $n } day left
   *[other] { $n } days left
}
days-over = { $n ->
    [one] { $n } day late
   *[other] { $n } days late
}
turn-wait = Owed
turn-wait-label = Waiting for an answer
turn-act = You
stages-label = Five stages
stage-n = { $n }
stage-later = not yet
stage-decide = Decide
stage-build = Build
stage-manage = Manage
stage-evaluate = Evaluate
stage-share = Share
place-kind-county = county
place-kind-township = township
place-kind-village = village
place-kind-community = community
place-kind-hamlet = hamlet
# The places below one's own: added, named, ended
places-title = Places below { $place }
places-lead = Add a new one below, rename one that is called otherwise now, end one that was merged. What happened there and its numbers stay.
places-lead-county = Places with an official division code are added, renamed and ended by the county.
places-done = Done.
places-none = There are none below yet.
places-change = Rename, end or merge
places-rename-go = Call it so
places-name = Its name
places-letters = Letters of its numbers
places-letters-hint = 2 to 6 letters. Without any, those of the place above are used
places-code = Division code
places-code-hint = 12 digits, the statistical division code
places-add = Add a place
places-add-go = Add
places-became-none = Nothing, it ends
places-link = Groups and hamlets
places-below = Add or end places below
refusal-place-name-taken = One beside it is called so already
refusal-place-no-letters = 2 to 6 letters from A to Z
refusal-place-letters-taken = Another place has these letters
refusal-place-no-code = The 12-digit division code goes here
refusal-place-code-elsewhere = This code does not lie below this place
refusal-place-code-taken = Another place has this code
refusal-place-full = At most { $max } in one village
refusal-place-lowest = Nothing lies below a hamlet
refusal-place-in-use = Not yet: { $places } places below it, { $households } households on its roll, { $posts } people with a post there. See to these first
office-phone = Village telephone number
office-phone-text = This number appears on the village's pages, notices and slips. Without it, they show the county's number.
office-phone-field = The office’s number
office-phone-hint = Everybody can read it. Include the area code. A second person must clear a mobile number.
office-phone-none = No number yet
office-phone-go = Save
refusal-place-no-phone = Enter one telephone number, such as 0715-6300000
week-share = Share this week
place-intro = Here the village decides and acts together. You can read and speak without signing in.
place-late = { $n } overdue
place-all-matters = See all matters
place-signed-in = Hello, { $name }
place-finished-so-far = { $n } completed so far
place-stages = Where the open matters stand
noun-hand_over = Hand-over
succession-merger = merger
succession-township = change of township
succession-community = from village to community
succession-organisation = dissolution
succession-committee = change of committee
succession-progress-listed = the new committee has yet to confirm
succession-progress-confirmed = confirmed; the township has yet to sign
succession-progress-done = handed over
succession-to-merger = Merge into { $place }
succession-to-township = Do not merge, but move to { $place }
succession-to-community = Do not merge, but make { $place } a community (rename it in the list)
succession-list = Hand-over list
succession-all = All hand-overs
succession-none = Nothing was handed over here yet.
succession-nobody = Nobody can take over now. Enter the successor first.
succession-place-link = Merge, end or move it
succession-organisation-link = Dissolve it and hand over to another
succession-giver = Handed over by
succession-taker = Taken over by
succession-witness = Supervised by
succession-day = Day
succession-day-hint = The day in the document. It takes effect when you send this, so wait for that day.
succession-document = Document
succession-approval = The county government’s approval
succession-consent = The assembly’s consent
succession-consent-hint = Name the meeting and its day, for a merger on both sides (Villagers’ Committees Law, article 3).
succession-go = Hand over
succession-effect-village = In a merger, hamlets, households and open work go to the successor, and this village’s posts end. Books and shares stay apart.
succession-effect-hamlet = After a merger the households belong to the successor, and meet with it.
succession-effect-organisation = It stays dissolved, and its accounts end. Bases, tasks, promises and branches of the same kind go to the successor, but its offers of help do not. The local office counts its surveys.
succession-households = Households: { $n }
succession-book = Book of { $place }, { $body }: { $sum }
succession-facilities = Facilities: { $n }
succession-bases = Practice bases: { $n }
succession-tasks = Open tasks: { $n }
succession-branches = Branches: { $n }
succession-duties = { $kind }: { $n }
succession-old-committee = The former committee of { $place }
succession-new-committee = The new committee of { $place }
succession-law = A villagers’ committee hands over within ten days, led by the election committee and supervised by the township (Villagers’ Committees Law, article 24).
succession-passed-up = An unpublished need that names a new member has gone to the township, and is not on this list.
succession-remark = What differs from the list
succession-remark-hint = Leave it empty if all agrees. The township reads it. Name no resident.
succession-confirm = Checked and taken over
succession-witnessed = The township supervised it
refusal-succession-vote = A meeting or a vote is under way here ({ $task } { $matter }). Its electorate must not change, so wait for its end.
refusal-succession-not-now = It is not your turn to sign this list.
succession-running = A merger must wait for these
succession-running-hamlet = in a hamlet, so only a change between village and community waits
place-own-stamp = Yours
place-own-answer = Answer: { $answer }
refusal-succession-needs-office = Households live here, and a merger cannot be undone. So the township does it, on this page.
