// What the page's scripts call.
#include <cstddef>
#include <string>

#include "src/apps/playground/playground.hpp"
#include "src/apps/playground/store.hpp"

/// clio::playground_answer(), ended by a zero. It stays where it is until the next call.
extern "C" const char* clio_playground_answer(const char* name, std::size_t name_length, const char* bytes, std::size_t length) {
  static std::string answer;
  answer = clio::playground_answer({name, name_length}, {bytes, length});
  return answer.c_str();
}

/// clio::playground_store(), in the same way.
extern "C" const char* clio_playground_store(const char* question, std::size_t length) {
  static std::string answer;
  answer = clio::playground_store({question, length});
  return answer.c_str();
}
