# A pending task is its name on the desks (`work-kind-*`) with labelled fields, and without a last full stop.
duty-with-details = { $step }: { $what }
duty-with-body = { $line }. Responsible: { $who }
duty-with-deadline = { $line }. Due: { $day }
duty-with-day = { $line }. When: { $day }
duty-own-turn = It is your turn
duty-took-part = You have taken part
duty-about = “{ $title }”: { $sentence }
