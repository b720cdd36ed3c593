// The hash of Fowler, Noll and Vo (FNV-1a, 64 bits) over a text of what a verdict depends on: neither names, lines nor nodes. Versions count only with Header::version_order.
// Tested by: tests/analysis/certificate/verify_test.cpp.
#include "checker/history/digest.hpp"

#include <cstdint>
#include <cstdio>
#include <string_view>
#include <vector>

#include "checker/history/user_object.hpp"

namespace clio {
namespace {

class Hash {
 public:
  void take(std::initializer_list<std::string_view> texts) {
    for (const std::string_view text : texts)
      for (const char letter : text) hash_ = (hash_ ^ static_cast<unsigned char>(letter)) * 0x100000001b3;
  }
  [[nodiscard]] std::string digits() const {
    char digits[17];
    std::snprintf(digits, sizeof digits, "%016llx", static_cast<unsigned long long>(hash_));
    return digits;
  }

 private:
  std::uint64_t hash_ = 0xcbf29ce484222325;
};

}  // namespace

std::string digest(const History& h) {
  Hash hash;
  hash.take({object_name(h.header()), h.timed() ? " timed " : " ", h.transactional() ? "transactions " : ""});
  if (h.header().user) hash.take({h.header().user->source()});
  hash.take({std::to_string(h.header().clock_uncertainty)});
  std::vector<std::string> processes, keys;
  for (std::size_t i = 0; i < h.process_count(); ++i) processes.push_back(h.process_name(id_at<ProcessId>(i)).to_json());
  for (std::size_t i = 0; i < h.key_count(); ++i) keys.push_back(h.key_name(id_at<KeyId>(i)).to_json());
  for (std::size_t i = 0; i < h.size(); ++i) {
    const OpId op = id_at<OpId>(i);
    hash.take({"\n", name_of(h.kind(op)), " ", name_of(h.status(op)), h.success(op) ? " " : " no ", std::to_string(index(h.transaction(op)))});
    hash.take({" ", processes[index(h.process(op))], " ", keys[index(h.key(op))]});
    for (const ValueId value : {h.value(op), h.expected(op), h.initial(h.key(op))}) hash.take({" ", value == kNull ? "null" : h.value_at(value).to_json()});
    if (h.timed()) hash.take({" ", std::to_string(h.call(op)), " ", std::to_string(h.response(op))});
    if (h.header().version_order && h.version(op) && !h.shares_version(op)) hash.take({" version ", version_text(h.header(), *h.version(op))});
  }
  return hash.digits();
}

}  // namespace clio
