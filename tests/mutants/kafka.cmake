# The model kafka, against its definitions.
set(kafka_file checker/kafka/examine.cpp)
set(kafka_tests "KafkaModel.*:KafkaReference.*")

mutant(NAME kafka_lets_failed_sends_be_polled TESTS clio_kafka_tests FILE ${kafka_file}
  FIND "} else if (history_.status(send) == Status::fail) {" REPLACE "} else if (false) {"
  CAUGHT_BY "${kafka_tests}")
mutant(NAME kafka_lets_a_poll_repeat_its_last_offset TESTS clio_kafka_tests FILE ${kafka_file}
  FIND "if (highest && first.offset <= highest->offset) {" REPLACE "if (highest && first.offset < highest->offset) {"
  CAUGHT_BY "${kafka_tests}")
mutant(NAME kafka_trusts_positions_after_a_blind_poll TESTS clio_kafka_tests FILE ${kafka_file}
  FIND "position.next && position.blind_polls == client.blind_polls" REPLACE "position.next"
  CAUGHT_BY "${kafka_tests}")
mutant(NAME kafka_lets_a_poll_skip_the_offset_that_it_asked_for TESTS clio_kafka_tests FILE ${kafka_file}
  FIND "log.known.lower_bound(from)" REPLACE "log.known.upper_bound(from)"
  CAUGHT_BY "${kafka_tests}")
mutant(NAME kafka_blames_a_commit_of_the_next_offset TESTS clio_kafka_tests FILE ${kafka_file}
  FIND "passed->first >= committed" REPLACE "passed->first > committed"
  CAUGHT_BY "${kafka_tests}")
mutant(NAME kafka_forgets_messages_in_doubt TESTS clio_kafka_tests FILE ${kafka_file}
  FIND "if (doubtful_ == 0) {" REPLACE "if (true) {"
  CAUGHT_BY "${kafka_tests}")
