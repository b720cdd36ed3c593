// Flattens OTLP JSON into a table: each span is a row, and its attributes and those of its resource are the columns.
//
// The encoding is specified by the OTLP specification, under "JSON Protobuf Encoding". Fields may come in any order, fields
// with default values may be omitted, and unknown fields must be ignored.
// Cost: the text is scanned twice. All rows are kept in memory, because exporters do not write the spans in time order.
// Tested by tests/adapters/spans_test.cpp and tests/fuzz/.
#include "adapters/formats/json/read_spans.hpp"

#include <algorithm>
#include <deque>
#include <map>
#include <set>
#include <span>

#include "adapters/names/hints.hpp"
#include "adapters/table/statements.hpp"
#include "adapters/table/table.hpp"
#include "base/json/json_cursor.hpp"

namespace clio {
namespace {

class SpanSource : public table::Source {
  using Cell = table::Cell;
  using Field = names::Field;

 public:
  /// Throws an InputError if the text is malformed.
  SpanSource(std::string_view text, const ReadOptions& options, Header& header) : cursor_(text), mapping_(options) {
    meanings = {{"startTimeUnixNano", Field::call}, {"endTimeUnixNano", Field::response}, {"status.message", Field::error},
                {"db.operation.name", Field::op},   {"error.type", Field::error},         {"name", Field::op}};
    for (const char* name : {"http.request.method", "http.method", "rpc.method", "code.function", "network.type",
                             "network.protocol.version", "net.protocol.version"})
      meanings.emplace(name, Field::ignore);  // they describe the transport or the code, not the store
    while (!cursor_.at_end()) read_request(header);
    if (spans_.empty()) throw InputError{0, "found OTLP JSON without spans; expected OpenTelemetry traces, not logs or metrics"};
    std::ranges::stable_sort(spans_, {}, &Span::start);
    name_operations(names::Names(options, meanings));
  }

  bool next(std::vector<Cell>& cells) override {
    if (next_ == spans_.size()) return false;
    cells.assign(names_.size(), {});
    for (const auto& [column, cell] : spans_[next_].cells) cells[column] = cell;
    line_ = spans_[next_++].line;
    return true;
  }
  void restart() override { next_ = 0; }
  [[nodiscard]] const std::vector<std::string>& names() const override { return names_; }
  [[nodiscard]] std::size_t line() const override { return line_; }
  [[nodiscard]] const std::string& fault() const override { return no_fault_; }

 private:
  static constexpr std::size_t kAttributesMax = 1024;
  using Cells = std::map<std::size_t, Cell>;  ///< by column
  struct Span {
    std::size_t line = 0;
    std::string_view name = {}, start = {};  ///< Unix times in nanoseconds have 19 digits, so they can be sorted as text
    Cells cells = {};
  };

  // These functions expect valid JSON, which read_request() has checked.

  /// Calls `read` with the name of each field. `read` may consume the value; otherwise it is skipped.
  void each_field(const auto& read) {
    if (!cursor_.take('{')) throw cursor_.wrong("a JSON object, as OTLP specifies");
    for (; !cursor_.take('}'); cursor_.take(',')) {
      const std::string_view name = scalar().text;
      cursor_.take(':');
      const std::size_t value = cursor_.place().at;
      if (cursor_.next() != 'n') read(name);  // null stands for the default value
      if (cursor_.place().at == value) cursor_.skip_value();
    }
  }
  void each_item(const auto& read) {
    if (!cursor_.take('[')) throw cursor_.wrong("a JSON array, as OTLP specifies");
    for (; !cursor_.take(']'); cursor_.take(',')) read();
  }
  /// Calls `read` for each item of the array that the object at the cursor has in the field `array`.
  void each_item_of(std::string_view array, const auto& read) {
    each_field([&](std::string_view field) {
      if (field == array) each_item(read);
    });
  }

  Cell scalar() {
    if (const auto plain = cursor_.plain_string()) return {Cell::Type::string, *plain};
    if (cursor_.next() == '"') return {Cell::Type::string, texts_.emplace_back(cursor_.string().value_or(""))};
    const JsonCursor::Place begin = cursor_.place();
    if (cursor_.next() == '{' || cursor_.next() == '[' || !cursor_.skip_value()) throw cursor_.wrong("a string, a number or a boolean");
    return {Cell::Type::json, cursor_.since(begin)};
  }

  /// Reads an AnyValue, such as {"intValue":"5"}.
  Cell any_value() {
    Cell cell{Cell::Type::json, "null"};
    each_field([&](std::string_view kind) {
      if (kind == "arrayValue" || kind == "kvlistValue") {
        cell = {Cell::Type::json, texts_.emplace_back(collection(kind == "arrayValue"))};
      } else if (kind.ends_with("Value")) {
        cell = scalar();
        if (kind == "intValue") cell.type = Cell::Type::json;
      }
    });
    return cell;
  }
  std::string collection(bool is_array) {
    std::string json;
    each_item_of("values", [&] {
      const auto [key, cell] = is_array ? std::pair(std::string_view(), any_value()) : key_value();
      if (!json.empty()) json += ',';
      if (!is_array) json += Value(std::string(key)).to_json() + ':';
      json += cell.type == Cell::Type::string ? Value(std::string(cell.text)).to_json() : std::string(cell.text);
    });
    return is_array ? '[' + json + ']' : '{' + json + '}';
  }
  std::pair<std::string_view, Cell> key_value() {
    std::pair<std::string_view, Cell> pair{{}, {Cell::Type::json, "null"}};
    each_field([&](std::string_view field) {
      if (field == "key") pair.first = scalar().text;
      if (field == "value") pair.second = any_value();
    });
    return pair;
  }

  std::size_t column_of(std::string_view name) {
    if (const auto found = columns_.find(name); found != columns_.end()) return found->second;
    if (names_.size() == kAttributesMax)
      throw InputError{cursor_.line(), "found more than " + std::to_string(kAttributesMax) + " different attributes; expected fewer"};
    names_.emplace_back(name);
    return columns_[names_.back()] = names_.size() - 1;
  }
  static bool is_optional_field(std::string_view name) {
    return name == "name" || name == "kind" || name == "traceId" || name == "spanId" || name == "parentSpanId";
  }
  void read_attribute(Cells& cells) {
    const std::size_t line = cursor_.line();
    const auto [name, cell] = key_value();
    const bool is_taken = is_optional_field(name) || name == "status.message" || name.ends_with("TimeUnixNano");
    if (!cells.emplace(is_taken ? column_of("attributes." + std::string(name)) : column_of(name), cell).second)
      throw InputError{line, "found the attribute " + table::shown(name) + " more than once; expected each attribute once"};
  }

  /// Returns the error message of a status, or an empty string if the status is unset or OK.
  std::string_view read_status() {
    std::string_view code = "0", message;
    each_field([&](std::string_view field) {
      if (field == "code") code = scalar().text;
      if (field == "message") message = scalar().text;
    });
    if (code == "0" || code == "1" || code.ends_with("UNSET") || code.ends_with("OK")) return {};
    const bool sounds_harmless = table::is_blank({Cell::Type::string, message}) || names::says_no_error(message) ||
                                 names::Names({}).outcome(message) == names::Outcome::ok;
    return sounds_harmless ? "error" : message;
  }

  void read_span() {
    Span& span = spans_.emplace_back(Span{.line = cursor_.line()});
    std::vector<std::pair<std::string_view, Cell>> fields;  // their columns come after those of the attributes
    std::string_view error, doubt;
    each_field([&](std::string_view field) {
      if (field == "attributes") each_item([&] { read_attribute(span.cells); });
      if (field == "status") error = read_status();
      if (field == "droppedAttributesCount" && scalar().text != "0") doubt = "dropped attributes";
      if (field == "events" && has_exception()) doubt = "exception";
      if (field != "startTimeUnixNano" && field != "endTimeUnixNano" && !is_optional_field(field)) return;
      const Cell cell = scalar();
      if (field == "name") span.name = cell.text;
      if (field == "startTimeUnixNano") span.start = cell.text;
      if (!is_optional_field(field) || mapping_.maps_field(field)) fields.emplace_back(field, cell);
    });
    if (error.empty()) error = doubt;
    if (!error.empty()) fields.emplace_back("status.message", Cell{Cell::Type::string, error});
    for (const auto& [name, cell] : fields) span.cells[column_of(name)] = cell;
  }
  bool has_exception() {
    bool found = false;
    each_item([&] { each_field([&](std::string_view field) { found |= field == "name" && scalar().text == "exception"; }); });
    return found;
  }

  void read_resource_spans() {
    const std::size_t first = spans_.size();
    std::optional<JsonCursor> resource;  // it is read last, so that error messages list the spans' columns first
    each_field([&](std::string_view field) {
      if (field == "resource") resource = cursor_;
      if (field == "scopeSpans" || field == "instrumentationLibrarySpans") each_item([&] { each_item_of("spans", [&] { read_span(); }); });
    });
    if (!resource) return;
    const std::size_t known = names_.size();
    Cells shared;
    std::swap(cursor_, *resource);
    each_item_of("attributes", [&] { read_attribute(shared); });
    std::swap(cursor_, *resource);
    for (Span& span : std::span(spans_).subspan(first)) span.cells.insert(shared.begin(), shared.end());
    for (const std::string& name : std::span(names_).subspan(known)) {
      if (!name.contains('.')) continue;  // service.version is not the version of the data, nor process.command an operation
      meanings.emplace(name, Field::ignore);
      origins.insert(name);
    }
  }

  void read_request(Header& header) {
    const JsonCursor::Place begin = cursor_.place();
    if (!cursor_.skip_value()) throw cursor_.fault();
    cursor_.go_to(begin);
    each_field([&](std::string_view field) {
      if (field == "resourceSpans") return each_item([&] { read_resource_spans(); });
      if (!field.starts_with("resource")) throw InputError{cursor_.line(), "found " + table::shown(field) + "; expected 'resourceSpans'"};
      if (other_signals_.insert(field).second)
        add_reader_note(header, "skipped " + table::shown(field) + ", because Clio reads only OpenTelemetry's spans");
    });
  }

  /// Uses the name of a span as its operation, unless an attribute gives the operation or the span seems unrelated to the store.
  void name_operations(const names::Names& known) {
    std::vector<std::optional<Field>> fields;
    for (const std::string& name : names_) fields.push_back(known.field(name));
    const auto has_data = [&](const Span& span) {
      return std::ranges::any_of(span.cells, [&](const auto& cell) {
        return fields[cell.first] == Field::key || fields[cell.first] == Field::value || fields[cell.first] == Field::result;
      });
    };
    const auto has_prefix = [&](const Span& span, std::string_view prefix) {
      return std::ranges::any_of(span.cells, [&](const auto& cell) { return names_[cell.first].starts_with(prefix); });
    };
    const auto attribute = static_cast<std::size_t>(std::ranges::find(fields, Field::op) - fields.begin());
    std::string op = attribute < names_.size() ? names_[attribute] : "name";
    if (!known.columns_of(Field::op).empty()) op = known.columns_of(Field::op).front();
    if (op != "name" && !columns_.contains(op)) return;  // the table reader reports it
    const std::size_t column = column_of(op);
    fields.resize(names_.size());
    const bool is_data_known = std::ranges::any_of(spans_, has_data);
    for (Span& span : spans_) {
      const bool is_known = known.operation(span.name) || table::Statements::boundary_named(known.statement(span.name));
      const bool may_be_operation = !is_data_known || has_prefix(span, "db.") || (is_known && !has_prefix(span, "http."));
      if (op == "name") span.cells.erase(column);
      if (has_data(span) || (op == "name" && may_be_operation)) span.cells.emplace(column, Cell{Cell::Type::string, span.name});
    }
  }

  JsonCursor cursor_;
  names::Names mapping_;
  std::vector<Span> spans_;
  std::vector<std::string> names_;
  std::map<std::string, std::size_t, std::less<>> columns_;
  std::deque<std::string> texts_;  ///< the cells that do not appear literally in the file
  std::set<std::string_view> other_signals_;
  std::size_t next_ = 0, line_ = 0;
  std::string no_fault_;
};

}  // namespace

bool is_otlp(std::string_view beginning) {
  JsonCursor cursor(beginning);
  const std::optional<std::string_view> first = cursor.take('{') ? cursor.plain_string() : std::nullopt;
  return first == "resourceSpans" || first == "resourceLogs" || first == "resourceMetrics";
}

HistoryOrErrors read_spans(std::string_view text, const ReadOptions& options) {
  Header header;
  std::optional<SpanSource> source;
  try {
    source.emplace(text, options, header);
  } catch (const InputError& error) {
    return Unexpected(std::vector{error});
  }
  return table::read_table(*source, options, std::move(header));
}

}  // namespace clio
