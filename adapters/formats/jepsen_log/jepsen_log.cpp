// Events from the lines that Jepsen prints. What they mean is for the reader of Jepsen's histories.
// Cost: one pass over the text.
// Tested by tests/adapters/jepsen_log_test.cpp, tests/conformance/jepsen_etcd_test.cpp, malformed_test.cpp and tests/fuzz/.
#include "adapters/formats/jepsen_log/jepsen_log.hpp"

#include <algorithm>
#include <cctype>

#include "adapters/formats/jepsen/dialect.hpp"
#include "adapters/formats/jepsen/log.hpp"
#include "adapters/formats/jepsen/words.hpp"
#include "adapters/formats/jepsen_log/event_line.hpp"
#include "adapters/formats/jepsen_log/printed_text.hpp"
#include "base/text/utf8.hpp"

namespace clio {
namespace {

using jepsen::EventLine;

constexpr std::string_view kExpected =
    "expected lines such as '3\\t:invoke\\t:read\\tnil': an optional logger prefix, then a process, a type, a function and a value separated by tabs";

bool is_blank(std::string_view text) { return text.find_first_not_of(" \t\r\n") == std::string_view::npos; }

/// What people put around a part of a history: an ellipsis, a rule, a fence.
bool is_ornament(std::string_view line) {
  return std::none_of(line.begin(), line.end(), [](unsigned char c) { return c >= 0x80 || std::isalnum(c) != 0; });
}

/// Whether a type and a function stand in the line as Jepsen prints them. Its other messages show operations as maps.
bool has_printed_event(std::string_view line) {
  const auto has = [&](std::string_view type) { return line.find(type) != std::string_view::npos; };
  return has(":invoke\t:") || has(":ok\t:") || has(":fail\t:");
}

bool has_event(std::string_view text) {
  for (std::size_t begin = 0; begin < text.size();) {
    const std::size_t end = std::min(text.find('\n', begin), text.size());
    if (jepsen::event_line(text.substr(begin, end - begin))) return true;
    begin = end + 1;
  }
  return false;
}

class LogReader {
 public:
  LogReader(std::string_view text, const ReadOptions& options)
      : text_(text), options_(options), log_(text, edn::Syntax::edn, options.errors_max), words_(options) {}

  HistoryOrErrors read() {
    if (options_.object) (void)words_.field("value");  // result=value may name it
    for (const std::string& wrong : {words_.names().wrong(), words_.without_effect()}) {  // what is printed has no other members
      if (!wrong.empty()) return Unexpected(std::vector<InputError>{{0, wrong}});
    }
    std::size_t number = 0;
    for (std::size_t begin = 0; begin < text_.size() && !log_.full();) {
      const std::size_t end = std::min(text_.find('\n', begin), text_.size());
      read_line(begin, text_.substr(begin, end - begin), ++number);
      begin = end + 1;
    }
    if (log_.error_count() == 0 && !events_ && !is_blank(text_)) {
      if (text_.find("jepsen.core") != std::string_view::npos) {
        return Unexpected(std::vector<InputError>{{0, "found no operation in this Jepsen log; did the run end before its clients began?"}});
      }
      return Unexpected(std::vector<InputError>{{0, "found no operation; " + std::string(kExpected), InputError::Kind::no_operation}});
    }
    auto log = std::move(log_).finish();
    if (!log) return Unexpected(std::move(log).error());
    words_.report(options_);
    if (Warning skipped = words_.skipped(); !skipped.text.empty()) add_note(*log, std::move(skipped));
    if (cut_short_ != 0) {
      add_reader_note(*log, "the last line has no line break: if the text was truncated there, the value in line " +
                           std::to_string(cut_short_) + " may have been longer");
    }
    return jepsen::history_of(*std::move(log), text_, edn::Syntax::edn, console_ ? jepsen::Dialect::console : jepsen::Dialect::jepsen,
                              options_);
  }

 private:
  void read_line(std::size_t begin, std::string_view line, std::size_t number) {
    const bool ended = begin + line.size() < text_.size();
    while (line.ends_with('\r') || line.ends_with("\u00a0")) line.remove_suffix(line.ends_with('\r') ? 1 : 2);
    std::optional<EventLine> found = jepsen::event_line(line);
    if (!found) {
      log_.pass();
      if (std::string wrong = jepsen::almost_an_event(line); !wrong.empty()) {
        log_.error(number, std::move(wrong));
      } else if (has_printed_event(line)) {
        log_.error(number, "found a line that seems to mix an event with other text; " + std::string(kExpected) + " (fix or remove this line)");
      } else if (without_value_ && line.find_first_of(" \t") == 0 && !is_ornament(line)) {
        log_.error(number, "found a line that seems to continue the previous event; expected each event on one line (was the log copied from a terminal or an email?)");
      } else if (events_ && !console_ && !remark_ && !is_ornament(line)) {
        log_.error(number, "found no event; " + std::string(kExpected));
      }
      return;
    }
    jepsen::Event& event = found->event;
    event.line = number;
    if (event.function == jepsen::Function::other) {
      const std::string_view name = event.name.of(line);
      event.function = words_.function(name.substr(name.front() == ':' ? 1 : 0));
      if (!ended && event.function == jepsen::Function::other && event.value.absent()) return log_.pass();  // cut off within the name
    }
    for (jepsen::Span* span : {&event.name, &event.value}) {
      if (!span->absent()) span->begin += begin;
    }
    console_ |= !found->before.empty();
    events_ = true;
    remark_ = event.has_error;  // which may go on for several lines
    without_value_ = event.value.absent() && !remark_;
    if (!ended && found->cut_short) cut_short_ = number;
    words_.skips(event.name.of(text_), event) ? log_.pass() : log_.take(event);
  }

  std::string_view text_;
  const ReadOptions& options_;
  jepsen::LogBuilder log_;
  jepsen::Words words_;
  bool console_ = false, events_ = false, remark_ = false, without_value_ = false;  ///< the last two: of the event read last
  std::size_t cut_short_ = 0;
};

}  // namespace

HistoryOrErrors read_jepsen_log(std::string_view text, const ReadOptions& options) {
  if (std::optional<InputError> error = not_utf8(text)) return Unexpected(std::vector<InputError>{*std::move(error)});
  const std::optional<std::string> printed = jepsen::as_printed(text);
  return LogReader(printed ? *printed : text, options).read();
}

bool recognises_jepsen_log(std::string_view beginning) {
  // A line that may be cut off counts too: its event is found before its end.
  if (has_event(beginning)) return true;
  const auto says = [&](std::string_view type) { return beginning.find(type) != std::string_view::npos; };
  if (!says("invoke") && !says("ok") && !says("fail") && !says("info")) return false;  // at once, for most texts of others
  const std::optional<std::string> printed = jepsen::as_printed(beginning);
  return printed && has_event(*printed);
}

}  // namespace clio
