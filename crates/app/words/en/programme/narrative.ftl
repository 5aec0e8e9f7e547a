annual-part = { $n }. { $text }
annual-stage = 1.{ $n } { $text }
annual-point = ({ $n }) { $text }
annual-heading-work = Work done
annual-heading-organisation = Organisations
annual-heading-decide = Deciding together
annual-heading-build = Building together
annual-heading-manage = Managing together
annual-heading-evaluate = Evaluating together
annual-heading-share = Sharing together
annual-heading-problems = Problems
annual-heading-next_steps = Next steps
annual-marks = “{ $text }”
annual-place-gap = ,{ " " }
annual-whole-year = in { $year }
annual-first-months = in { $year }, up to month { $month }
annual-summary = { $period }, { $name } worked on co-creation
annual-summary-programme = { $period }, { $name } carried out { $list }
annual-tell-results = matters done came to { $n }
annual-tell-spent = and their cost to { $n }
annual-spent-by-all = all sides spent { $money } on them
annual-tasks = tasks of the programme done: { $n } of { $all }
annual-tasks-named = namely { $list }
annual-lead-network = close to the residents
annual-tell-branches = branches set up came to { $n }
annual-tell-active_branches = { $n } of them were active
annual-tell-coverage_needed = of the { $n } associations judged to be needed
annual-tell-coverage_met = { $n } exist
annual-lead-activities = to bring people together
annual-tell-activities = organisations held activities ({ $n }), such as { $kinds }
annual-with-branches = { $name } with { $n } of its branches
annual-only-branches = { $n } branches of { $name }
annual-deed-by = { $who } { $what }
annual-deed-activity = held { $n ->
    [one] an activity
   *[other] { $n } activities
}
annual-deed-survey = ran { $n ->
    [one] a survey
   *[other] { $n } surveys
}
annual-deed-talk = joined { $n ->
    [one] a talk
   *[other] { $n } talks
} with residents
annual-deed-advice = advised on { $n ->
    [one] an option
   *[other] { $n } options
}
annual-deed-match = met { $n ->
    [one] a want
   *[other] { $n } wants
}
annual-deed-promise = kept { $n ->
    [one] a promise
   *[other] { $n } promises
}
annual-deed-base = worked in { $n ->
    [one] a practice base
   *[other] { $n } practice bases
}
annual-deed-result = helped to finish { $n ->
    [one] a matter
   *[other] { $n } matters
}
annual-deed-trades = and found { $list }
annual-other-associations = further associations at work: { $n }
annual-kept-promise = in { $month } it kept its promise in { $place }: “{ $what }”
annual-base = { $name } in { $place } is run by { $who }
annual-base-partners = together with { $who }
annual-base-theme = in the field of { $theme }
annual-base-results = its results so far: { $text }
annual-base-services = it offers this: { $text }
annual-lead-needs = asked what they need
annual-tell-matters = residents raised public matters ({ $n })
annual-subjects-most = most concerned { $list }
annual-lead-talks = to settle things with the residents
annual-tell-talks = talks were held ({ $n }), such as { $kinds }
annual-lead-advice = all sides were heard
annual-survey = in { $month }, { $who } ran the survey “{ $title }”
annual-survey-sheets = and { $n } sheets came back
annual-answers = of { $all } answers to “{ $question }”
annual-answers-first = most chose { $list } ({ $n }{ $equals ->
    [1] { "" }
   *[other] { " " }each
})
annual-answers-second = followed by { $list } ({ $n }{ $equals ->
    [1] { "" }
   *[other] { " " }each
})
annual-themes = the remarks gave { $n ->
    [one] one theme
   *[other] { $n } themes
}
annual-themes-among = { $n }, among them { $list }
annual-themes-done = done: { $list }
annual-themes-taken_up = taken up and not yet done: { $list }
annual-themes-explained = answered with a reason: { $list }
annual-themes-failed = failed: { $list }
annual-themes-untouched = not yet taken up: { $list }
annual-fate-done = From the survey; done
annual-fate-taken_up = From the survey; taken up
annual-fate-explained = From the survey; explained
annual-fate-failed = From the survey; failed
annual-fate-untouched = From the survey; not taken up
annual-spread = the { $n } results lie in { $villages } villages
annual-spread-categories = and most concern { $list }
annual-lead-projects = where works were needed
annual-lead-funding = money and labour came from many sides
annual-lead-matches = wants were brought together with offers
annual-tell-agreements = and agreements came to { $n }
annual-result-named-a = in { $place }, { $who } took on “{ $title }”, and finished “{ $thing }” in { $month }
annual-result-named-b = “{ $thing }” in { $place } was finished by { $who } in { $month }, in answer to “{ $title }”
annual-result-named-c = in { $month }, { $who } answered “{ $title }” in { $place } with “{ $thing }”
annual-result-unnamed-a = in { $place }, { $who } took on “{ $title }”, and finished in { $month }
annual-result-unnamed-b = in { $month }, { $who } finished “{ $title }” in { $place }
annual-doer-township = the township
annual-doer-county = the county
annual-result-advised = with advice from { $who }
annual-result-account = what was done: { $text }
annual-result-cost-a = it cost { $money }
annual-result-cost-b = { $money } were spent
annual-result-households-a = households that benefit: { $n }
annual-result-households-b = it serves { $n ->
    [one] one household
   *[other] { $n } households
}
annual-result-kept = it is kept up by { $who }
annual-from-residents = residents gave { $money }
annual-from-labour = the labour given came to { $days }
annual-from-awards = awards of { $money } arrived
annual-gift-money = { $who } gave { $money }
annual-gift-things = { $who } provided { $things }
annual-gift-both = { $who } gave { $money } and provided { $things }
annual-gift-to = for “{ $project }” in { $place }, { $who }
annual-giver-unnamed = an organisation that is not named
annual-verdict-surveyed = { $n } of { $all } answers to a survey said that it did real good
annual-no-resident = however, a resident says that it is not done yet
annual-no-supervision = however, supervision found a fault and has not passed the work since
annual-no-rectification = however, a fault that an evaluation found is not yet mended
annual-no-objection = however, an objection waits for its answer
annual-no-raised-again = however, a resident has raised it again, and it is in hand
annual-no-resolution = however, the resolution behind it has fallen
annual-result-failed = “{ $title }” in { $place } failed, and was given up in { $month }
annual-result-lost = after { $money } were spent
annual-result-reason = the reason: { $text }
annual-lead-upkeep = so that things last
annual-tell-facilities = facilities that got a keeper came to { $n }
annual-lead-faults = when something broke
annual-tell-faults_mended = { $n } of them were mended
annual-lead-evaluate = residents judged the work
annual-tell-satisfaction = satisfaction surveys came to { $n }
annual-brands = the selections gave brands and features ({ $n })
annual-brands-named = namely { $list }
annual-brand-name = “{ $name }” of { $place }
annual-brand-township = { $name } was chosen as a township's brand
annual-brand-village = { $name } was chosen as a village's feature
annual-brand-results = with { $n } results to show
annual-brand-practice = how it works: { $text }
annual-brand-reason = the judges said: { $text }
annual-lead-share = by what the villages published
annual-lead-cases = so that others can learn from success and failure
annual-tell-cases = published cases came to { $n }
annual-problem-answers = some answers came late
annual-problem-delivery = some work was not done as planned
annual-problem-upkeep = upkeep falls short
annual-problem-consensus = some differences are open
annual-problem-coverage = coverage has gaps
annual-no-problems = The period's records show no long wait, no overdue promise and nothing given up.
annual-open-tasks = the open tasks ({ $n }) go on: { $list }
annual-figures = The figures
annual-row-decide_households = Households that took part in deciding, at least
annual-row-build_households = Households that gave money or work, at least
annual-row-manage_households = Households that took turns or booked, at least
annual-row-evaluate_households = Households that answered, at least
annual-row-share_households = Households that benefited, at least
annual-row-talks = Talks
annual-row-given_money = Money given
annual-row-given_labour = Labour given
annual-row-levied_money = Money levied
annual-row-levied_labour = Labour levied
annual-row-awards = Awards
annual-told = What the report tells
annual-told-hint = Each tick becomes a paragraph. Some are ticked for you. The others still count in the figures, and the problems stay.
annual-choices-results = Ended in { $month }
annual-choices-bases = Practice bases
annual-choices-brands = Brands and features
refusal-annual-too-much-told = Tick at most { $max }.
city-brands = The brands and features of { $name } are { $list }.
city-case = { $name }: { $text }
annual-verdict-confirmed-a = a resident who raised it has confirmed it
annual-verdict-confirmed-b = the resident who raised it agrees that it is done
annual-task-dropped = the task “{ $goal }” was dropped: { $reason }
annual-activity-study = study
annual-activity-activity = events
annual-activity-service = services
annual-activity-matter_handled = help with matters
annual-activity-deployment = planning
annual-result-refused = “{ $title }” in { $place } was declined in { $month }
