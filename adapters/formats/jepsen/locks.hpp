#pragma once

#include "adapters/formats/jepsen/log.hpp"

namespace clio::jepsen {

/// Lets a Jepsen thread release a lock that it acquired under an earlier process number. After an :info, Jepsen adds the number of threads
/// to the thread's process number, but the thread still holds its locks. So if a process releases a lock before acquiring one, this
/// function reassigns that process's operations to the thread's previous process.
/// The number of threads is inferred as the smallest number, at least 2, that is consistent with all process numbers in the file. Does
/// nothing if there is no such number. Cost: linear.
void follow_locks(Log& log);

/// Adds a note to the log if a fencing token is not greater than an earlier token, because no consistency model checks the tokens. Also
/// adds a note if a process acquires a lock that it already holds, which only a reentrant lock allows. Cost: O(n log n).
void note_tokens_and_reentry(Log& log, std::string_view text, edn::Lexer& lexer);

}  // namespace clio::jepsen
