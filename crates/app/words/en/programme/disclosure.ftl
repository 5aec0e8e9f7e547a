# Disclosure of a village's affairs: what is owed, and what was disclosed
disclosures-title = Village affairs
disclosures-of = Affairs of { $name }, disclosed
disclosures-none = Nothing is owed yet.
disclosure-general = village affairs
disclosure-finance = village money
disclosure-general-of = Village affairs, { $months }
disclosure-finance-of = Village money, { $months }
disclosure-state-owed = owed
disclosure-state-disclosed = disclosed
disclosure-due = due by { $day }
disclosure-disclosed = disclosed on { $day }
disclosure-disclosed-late = disclosed late, on { $day }
disclosure-lead = This is what the books and the record say. Read it over, add what is missing, then hang it out.
disclosure-plain = What is read aloud
disclosure-plain-hint = A few short sentences in plain words, 45 words each at most.
disclosure-details = The lines for the board
disclosure-details-hint = Add what is not in here: how money and things from above or from donors were used, what was done for the government, and what people care about. Nothing of who is poor or ill.
disclosure-details-money-hint = Add what is not in here: what came in, where it went, what is left. Nothing of who is poor or ill.
disclosure-details-correct-hint = If you change the lines, the posting period begins again today. Print them again for the board.
disclosure-why = By the rules it hangs { $n ->
    [one] { $n } full day
   *[other] { $n } full days
} at least, and is not taken down before.
disclosure-go = Disclose
disclosure-back = Back to the village's affairs
disclosure-hangs = These are the village's affairs; by the rules they hang until { $day } at least. They can be corrected, not ended early.
disclosure-says = { $title }.
disclosure-says-raised = { $n ->
    [one] { $n } matter became public.
   *[other] { $n } matters became public.
}
disclosure-says-decided = { $n ->
    [one] { $n } thing was decided.
   *[other] { $n } things were decided.
}
disclosure-says-given = People gave { $what }.
disclosure-says-awards = Awards of { $money } came in.
disclosure-says-accounts = The published final accounts come to { $money }.
disclosure-says-nothing = Nothing new was decided, and no money came in.
disclosure-says-ask = Whoever does not understand may ask.
disclosure-says-details = The lines hang on the board; whoever does not understand may ask.
disclosure-cash = { $money }
disclosure-work = { $days } days of work
disclosure-things = { $n ->
    [one] { $n } thing
   *[other] { $n } things
}
disclosure-part-decided = What was decided
disclosure-says-promises = Promises kept: { $kept } of { $n }.
disclosure-part-promises = Matters, their progress and their cost
disclosure-promise = { $what } ({ $text })
disclosure-promise-late = late, not kept yet
disclosure-part-given = What people gave
disclosure-part-awards = Awards that came in
disclosure-part-accounts = Final accounts, and what was spent
disclosure-line = { $number } { $title }: { $text }
disclosure-more = { $n ->
    [one] { $n } more line does not fit; the committee has all.
   *[other] { $n } more lines do not fit; the committee has all.
}
refusal-disclosure-disclosed = This was disclosed on { $day }
refusal-disclosure-too-short = It has to hang until { $until } at least
refusal-disclosure-hangs = These are the village's affairs; by the rules they hang until { $until }. Correct what is wrong instead.
disclosure-after-merger = { $place } still owed this. Figures outside its books cover the whole merged village.{ " " }
disclosure-says-spent = They have cost { $money } so far.
disclosure-spent = spent: { $money }
disclosure-promise-count = promises: { $n }, kept: { $kept }
