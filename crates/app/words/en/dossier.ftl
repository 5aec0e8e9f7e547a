# Dossiers: a matter from beginning to end in one file that can be checked anywhere
dossier-title = Dossier
dossier-read = Take the dossier of this matter
dossier-lead = This matter from beginning to end in one file. On any other computer, without internet and without a database, it shows whether anybody changed it.
dossier-in-title = What is in it
dossier-in = Every step, the public texts, the votes, photos, the wording of the rules that it was decided by, and every entry of the record with its seal.
dossier-out = Nobody's own words, names and telephone numbers. Of signed papers only the fingerprint, to compare with the original. What was erased is erased: it is not in here either, and everything still fits.
dossier-papers = Put in the signed papers that I may see too
dossier-papers-note = Names and signatures stand on them. The village sees that somebody opened them; please delete the file after use.
dossier-take = Put the dossier together
dossier-taken-title = Dossiers that were taken
dossier-taken = { $n ->
    [one] Taken by: { $who }; one entry
   *[other] Taken by: { $who }; { $n } entries
}
dossier-taken-papers = { $n ->
    [one] Taken by: { $who }; one entry and signed papers
   *[other] Taken by: { $who }; { $n } entries and signed papers
}
dossier-by-machine = whoever keeps the machine
dossier-seal = Seal no. { $n }
dossier-seal-note = The file lies here for 6 days. The seal stays, so that the file can be compared with it later.
dossier-save = Save the file
dossier-check-title = How to check it
dossier-check-1 = Run this line on any computer; no internet is needed. It names the text, the vote or the photo that was changed.
dossier-check-2 = Half of it works without this program: sha256sum, which comes with the computer, finds a part that was touched.
dossier-check-3 = It says number and letters of the seal. Compare them with the county's page, or check the file together with the whole record: that shows whether the county made another one afterwards.
dossier-made = { $county }, put together on { $day }.
dossier-merged = Merged into it: { $numbers }.
dossier-not = If everything fits, nobody touched it since it was put together, and the database said the same as the record then. It does not show that what was recorded is true: whether the meeting was held and the money spent is seen on papers, on the spot and by asking people.
dossier-chain = What happened
dossier-texts = Texts
dossier-texts-note = The public texts, word for word. Each has its fingerprint in the record.
dossier-files = Photos and papers
dossier-file-photo = Photo
dossier-file-paper = Signed paper
dossier-file-signed = The signed paper is not in here. Whoever sees the original file can compare it with this fingerprint.
dossier-file-large = Too large to be in here.
dossier-file-damaged = The county's own copy is lost or damaged, so it is not in here.
dossier-rules = Rules it rests on
dossier-record = Record
dossier-record-note = The public business of this matter, each entry with its number. Attendance and what residents sent in are not listed.
dossier-entry = { $noun }: { $verb }
dossier-entry-n = No.
dossier-entry-when = When
dossier-entry-what = What
dossier-entry-who = In which post
refusal-dossier-not-here = This matter is not public, or goes on in another one. It has no dossier.
refusal-dossier-too-large = This matter has more than { $max } entries, too many for one dossier. Please download the whole record.
refusal-dossier-moved = Somebody worked on this matter just now. Please press again.
refusal-dossier-gone = This file lay here for its days and is gone. Please put it together anew.
# What checking a dossier says (command line)
verify-dossier = { $county } { $number } { $title }
verify-dossier-entries = { $n ->
    [one] One entry; its seal fits.
   *[other] { $n } entries; every seal fits.
}
verify-dossier-texts = { $n ->
    [one] One text is the sealed one; { $kept } more are known by their fingerprint alone (of persons, or not public yet).
   *[other] { $n } texts are the sealed ones; { $kept } more are known by their fingerprint alone (of persons, or not public yet).
}
verify-dossier-facts = { $n ->
    [one] One number, day or state is the sealed one.
   *[other] { $n } numbers, days and states are the sealed ones.
}
verify-dossier-results = { $n ->
    [one] One vote or award was reckoned again by the rules in here; the result is the same.
   *[other] { $n } votes and awards were reckoned again by the rules in here; the results are the same.
}
verify-dossier-files = { $n ->
    [one] One part, unchanged to the last byte.
   *[other] { $n } parts, unchanged to the last byte.
}
verify-dossier-seal = Seal no. { $seq }: { $hash }
verify-dossier-compare = Please compare this seal with the county's page; or take the whole record and run this again with --record and the name of its file.
verify-dossier-whole = Nothing in this dossier was changed.
verify-dossier-fault-seal = seal.json: the seal does not fit; somebody changed it.
verify-dossier-fault-sums = SHA256SUMS: this is not the list that was sealed.
verify-dossier-fault-altered = Part { $part } was changed or is damaged.
verify-dossier-fault-missing = Part { $part } is missing.
verify-dossier-fault-more = Part { $part } was added later; the list does not know it.
verify-dossier-fault-unreadable = { $part }, line { $line }, cannot be read.
verify-dossier-fault-entry = Entry no. { $seq } ({ $noun }) was changed: its seal does not fit.
verify-dossier-fault-entries = There are { $there } entries, { $sealed } were sealed.
verify-dossier-fault-text = { $noun }: “{ $field }” was changed and now begins “{ $begins }…” ({ $id }).
verify-dossier-fault-fact = { $noun }: “{ $field }” was changed and now is { $there }; { $sealed } was sealed ({ $id }).
verify-dossier-fault-gone = { $noun } ({ $id }) is in the record and not in the dossier.
verify-dossier-fault-stray = { $noun } ({ $id }) is in the dossier and not in the record.
verify-dossier-fault-rule = The rule { $rule } is not in here, or not in the wording of that day.
verify-dossier-fault-result = { $noun }: “{ $field }” does not follow: { $there } was recorded, by the rule it is { $follows } ({ $id }).
verify-dossier-fault-file = The record names a file ({ $id }) of which the dossier does not speak.
verify-dossier-record = In the whole record this seal is no. { $seq }, the same; all { $n } entries of the matter are here.
verify-dossier-record-none = The whole record does not have this seal: no. { $seq } is another one. Either this dossier or this record is false, or they are of two counties.
verify-dossier-record-short = The whole record ends at no. { $n }, before this seal. Please take a newer one.
verify-dossier-record-entry = No. { $seq } of the whole record is not the one in the dossier.
verify-dossier-record-missing = No. { $seq } of the whole record is about this matter too, and is not in the dossier.
# What public texts and numbers are called
fact-title = title
fact-public_text = public wording
fact-referred_to = passed on to
fact-reply = answer
fact-reason = reason
fact-background = background
fact-affected = whom it concerns
fact-benefits = who benefits
fact-pays = who pays
fact-upkeep = who looks after it
fact-feasibility = can it be done
fact-document = document
fact-venue = place
fact-ad_hoc_reason = why there was no time for notice
fact-agenda = agenda
fact-text = text
fact-taken_by = who takes it
fact-dissent = what those against said
fact-who_acts = who acts
fact-hangs_at = where it hangs
fact-before = before
fact-after = after
fact-answer = answer
fact-name = name
fact-what = what is done
fact-spot = where
fact-lead = who leads
fact-partners = who helps
fact-scale = size
fact-safety = who looks after safety and quality
fact-result = result
fact-lines = items of the budget
fact-sources = where the money comes from
fact-stopped_because = why it was stopped
fact-approved_by = who agreed
fact-lines_before = items of the budget before
fact-sources_before = sources before
fact-lines_after = items of the budget after
fact-sources_after = sources after
fact-progress = what was done
fact-quality = quality
fact-material = material
fact-seen = who saw it
fact-members = who accepted it
fact-refused_because = why it was not confirmed
fact-owner = who answers for it
fact-task = task
fact-item = thing
fact-quantity = how much
fact-account_name = name of the account
fact-office = office
fact-voucher = number of the voucher
fact-income = income
fact-rest_use = what happens with the rest
fact-opinion = what the supervision committee found
fact-user = who uses it
fact-manager = who keeps it
fact-contact = how to reach them
fact-standard = how it is to be kept
fact-cost_source = where the money for upkeep comes from
fact-without = why there is no project
fact-state_reason = why
fact-parties = who agreed with whom
fact-area = which part
fact-how_often = how often
fact-money = money
fact-trouble = what to do in trouble
fact-filing = filing
fact-agreed_by = who agreed
fact-ended_because = why it ended
fact-care = what to take care of
fact-own = own questions
fact-issue = what is wrong
fact-evidence = what was done
fact-finding = what was found on looking again
fact-basis = how it was counted
fact-problem = the trouble before
fact-process = how it was done
fact-failed = what did not work
fact-decided_by = who decides
fact-options = what there is to choose from
fact-draw_by = how the number is drawn
fact-roll = on the roll
fact-came = came
fact-there = there at the vote
fact-recused = stood back
fact-in_favour = in favour
fact-against = against
fact-abstained = abstained
fact-invalid = invalid ballots
fact-needed = needed to be there
fact-base = counted of
fact-needed_in_favour = needed in favour
fact-outcome = result of the vote
fact-award = award
fact-state = state
fact-words = Description
fact-differences = Differences
fact-remark = Remark
fact-keeper = Keeper
fact-checkers = Finance group
fact-amended = Amended text
fact-doer = Done by
fact-rules = Rules of use
fact-givers = Givers' consent
fact-township = Township's answer
fact-county = County's answer
fact-withheld_text = words that await review
fact-withheld_by = volunteer who awaits review
fact-review = the township's review
fact-charter = charter
fact-places = places that benefit
fact-source = source
fact-ruling_reason = the township's ruling on debts
fact-opening = opening
fact-problems = problems
fact-next_steps = next steps
fact-organisation_text = on organisation
fact-decide_text = on deciding together
fact-build_text = on building together
fact-manage_text = on managing together
fact-evaluate_text = on evaluating together
fact-share_text = on sharing together
fact-result_name = name of the result
fact-offers = offers
fact-fewer = the township's reason for fewer offers
fact-chosen_by = chosen by
