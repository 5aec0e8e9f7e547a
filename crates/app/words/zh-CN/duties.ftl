# A pending task is its name on the desks (`work-kind-*`) with labelled fields, and without a last full stop.
duty-with-details = { $step }：{ $what }
duty-with-body = { $line }。承办：{ $who }
duty-with-deadline = { $line }。期限：{ $day }
duty-with-day = { $line }。时间：{ $day }
duty-own-turn = 轮到您
duty-took-part = 您参加过了
duty-about = 关于“{ $title }”，{ $sentence }
