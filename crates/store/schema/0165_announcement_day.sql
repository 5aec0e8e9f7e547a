-- The day on which the announced thing happens. A correction that moves it keeps both days.

ALTER TABLE announcement ADD COLUMN happens_on TEXT;
ALTER TABLE announcement_correction ADD COLUMN happens_before_on TEXT;
ALTER TABLE announcement_correction ADD COLUMN happens_after_on TEXT;
