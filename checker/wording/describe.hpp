#pragma once

#include <string>

#include "checker/wording/short_values.hpp"
#include "checker/history/history.hpp"
#include "checker/history/scan.hpp"
#include "checker/verdict.hpp"

namespace clio {

/// A value (or the name of a key or process) as lecture notation writes it: strings that are plain words stand bare, all else is JSON.
[[nodiscard]] std::string whole_text(const Value& value);
/// The same, shortened where it is long (checker/wording/short_values.hpp).
[[nodiscard]] std::string describe(const Value& value);

/// Who did it: the process's name where that is a word ("P2"), "process 7" where it is a number.
[[nodiscard]] std::string describe(const History& history, ProcessId process);

/// An operation as people write it, in lecture notation after its process: "P2 R(x)a", "process 0 C(x)1>2:no", "P1 W(x)b?", "a acquire(backup)->1". The marks ? and ! say
/// that it is unknown or failed; a read of the initial value is "R(x)-".
[[nodiscard]] std::string describe(const History& history, OpId op);
/// What was asked of a user's object: "acquire(backup)", "put(x,a,version=3)".
[[nodiscard]] std::string request_text(const History& history, OpId op, const ShortValues& shown);
/// The same with its answer: "acquire(backup)->1".
[[nodiscard]] std::string call_text(const History& history, OpId op, const ShortValues& shown);
/// Beside other operations, from which it should look different.
[[nodiscard]] std::string describe(const History& history, OpId op, const ShortValues& shown);

/// What an edge stands for, and on which key: "write-order on x".
[[nodiscard]] std::string describe_relation(const History& history, const Edge& edge);

/// Whether request_text() and call_text() describe it, because it has no single key.
[[nodiscard]] inline bool has_request(Kind kind) { return kind == Kind::call || kind == Kind::scan; }

/// What a scan is of: "m to n", "all keys", "the prefix p for values > 3".
[[nodiscard]] std::string range_text(const Scan& scan);

}  // namespace clio
