ALTER TABLE booking.seats ADD fare text;
