#include "src/maelstrom/journal.hpp"

#include "src/store/run/trace.hpp"

namespace clio::maelstrom {
namespace {

/// Later messages are written without their bodies.
constexpr std::uint64_t kTracedBodyBytesMax = std::uint64_t{1} << 30;

struct TracedNumber {
  std::string_view name;
  std::uint64_t value;
};
/// An empty text is left out.
struct TracedText {
  std::string_view name, value;
};
struct TracedBody {
  std::string_view json;
  std::uint64_t& total;
};

std::string& begin_member(std::string& line, std::string_view name) { return line.append(",\"").append(name).append("\":"); }
void add_member(std::string& line, const TracedNumber& number) { begin_member(line, number.name) += std::to_string(number.value); }
void add_member(std::string& line, const TracedText& text) {
  if (!text.value.empty()) begin_member(line, text.name) += store::json_string(text.value);
}
void add_member(std::string& line, const TracedBody& body) {
  body.total += body.json.size();
  if (body.total <= kTracedBodyBytesMax) begin_member(line, "body") += body.json;
}
void add_member(std::string& line, const Journal::Link& link) {
  for (const TracedNumber& number : {TracedNumber{"from", link.from}, {"to", link.to}, {"number", link.number}}) add_member(line, number);
}
void add_member(std::string& line, const Journal::Operation& operation) {
  add_member(line, TracedNumber{"session", operation.worker});
  add_member(line, TracedNumber{"request", operation.number});
}

}  // namespace

Journal::Journal(const Runtime& runtime, const std::filesystem::path& file) : runtime_(runtime), wanted_(!file.empty()) {
  if (wanted_) file_.open(file, std::ios::binary);
}

template <class... Members>
void Journal::write(std::string_view event, const Members&... members) {
  if (!wanted_) return;
  line_.assign("{\"at\":").append(std::to_string(runtime_.now())).append(",\"event\":\"").append(event) += '"';
  (add_member(line_, members), ...);
  file_ << (line_ += "}\n");
}

void Journal::named(std::size_t node, std::string_view name) { write("named", TracedNumber{"node", node}, TracedText{"text", name}); }

void Journal::sent(const Link& link, std::string_view type, std::string_view body) {
  write("sent", link, TracedText{"message", type.empty() ? "(no type)" : type}, TracedBody{body, body_bytes_});
}
void Journal::delivered(const Link& link) { write("delivered", link); }
void Journal::dropped(const Link& link, std::string_view because) { write("dropped", link, TracedText{"because", because}); }

void Journal::invoked(const Operation& operation, std::string_view text) {
  write("invoked", TracedNumber{"operation", operation.number}, operation, TracedText{"command", text});
}
void Journal::completed(const Operation& operation, std::string_view status) {
  write("completed", TracedNumber{"operation", operation.number}, operation, TracedText{"status", status});
}
void Journal::asked(const Operation& operation, std::size_t node, std::string_view type, std::string_view body) {
  write("asked", TracedNumber{"node", node}, operation, TracedText{"command", type}, TracedBody{body, body_bytes_});
}
void Journal::answered(const Operation& operation, std::size_t node, std::string_view type, std::string_view body) {
  write("answered", TracedNumber{"node", node}, operation, TracedText{"answer", type.empty() ? "(no type)" : type},
        TracedBody{body, body_bytes_});
}

void Journal::fault(std::string_view text, bool begins) { write(begins ? "fault" : "healed", TracedText{"fault", text}); }
void Journal::started(std::size_t node) { write("started", TracedNumber{"node", node}); }
void Journal::stopped(std::size_t node, std::string_view how) { write("stopped", TracedNumber{"node", node}, TracedText{"text", how}); }
void Journal::logged(std::size_t node, std::string_view line) { write("logged", TracedNumber{"node", node}, TracedText{"text", line}); }

bool Journal::finish() { return !wanted_ || file_.flush().good(); }

}  // namespace clio::maelstrom
