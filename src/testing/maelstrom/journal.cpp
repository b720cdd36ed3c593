#include "src/testing/maelstrom/journal.hpp"

namespace clio::maelstrom {
namespace {

/// Later messages are written without their bodies.
constexpr std::uint64_t kTracedBodyBytesMax = std::uint64_t{1} << 30;

run::Token token_of(const Journal::Operation& operation) { return {run::session_at(operation.worker), operation.number}; }
std::string type_or_none(std::string_view type) { return std::string(type.empty() ? "(no type)" : type); }

}  // namespace

Journal::Journal(const Runtime& runtime, const std::filesystem::path& file) : runtime_(runtime), wanted_(!file.empty()) {
  if (wanted_) file_.open(file, std::ios::binary);
}

void Journal::write(run::TraceEvent event, std::string_view body) {
  if (!wanted_) return;
  event.at = runtime_.now();
  if ((body_bytes_ += body.size()) <= kTracedBodyBytesMax) event.body = body;
  file_ << json_of(event) << '\n';
}

void Journal::of_node(What what, std::size_t node, std::string_view text) {
  write({.what = what, .node = run::node_at(node), .text = std::string(text)});
}

void Journal::of_link(What what, const Link& link, std::string_view text, std::string_view body) {
  const bool received = what == What::delivered;
  write({.what = what,
         .node = run::node_at(received ? link.to : link.from),
         .peer = run::node_at(received ? link.from : link.to),
         .message = link.number,
         .text = received ? "" : type_or_none(text)},
        body);
}

void Journal::of_operation(What what, const Operation& operation, std::string_view text) {
  write({.what = what, .token = token_of(operation), .operation = operation.number, .text = std::string(text)});
}

void Journal::of_request(What what, const Operation& operation, std::size_t node, std::string_view type, std::string_view body) {
  write({.what = what, .node = run::node_at(node), .token = token_of(operation), .text = type_or_none(type)}, body);
}

void Journal::fault(std::string_view text, std::string_view kind, std::vector<run::Node> nodes) {
  write({.what = What::fault, .text = std::string(text), .kind = kind, .nodes = std::move(nodes)});
}

void Journal::healed(std::string_view text) { write({.what = What::healed, .text = std::string(text)}); }

bool Journal::finish() { return !wanted_ || file_.flush().good(); }

}  // namespace clio::maelstrom
