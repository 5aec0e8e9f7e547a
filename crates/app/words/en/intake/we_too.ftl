# We too
we-too = This affects us too
we-too-count = { $n } households said "we too".
we-too-rule = If this concerns your household too, tap once. A household counts once, and the number shows from { $least } on. This is not a vote.
we-too-kept = Only the number shows. Village staff cannot see who tapped. We keep it two years at most, and you can take it back.
we-too-said = You said "we too". "My things" shows what becomes of it.
we-too-take-back = Take it back
we-too-done = You are counted.
we-too-back = You took it back.
we-too-sign-in = Sign in and tap
we-too-slip-text = If you do not want to sign in, or want an answer of your own, report it yourself. You get a slip.
we-too-slip = Report it myself
mine-stamp-we-too = Backed
holding-we_too = Matters to which you said "we too"
refusal-we-too-over = This matter is done or closed. If the trouble is back, please report it anew.
refusal-we-too-no-household = We count households, and the roll has none for you. Ask the committee to add it, or report the matter yourself.
