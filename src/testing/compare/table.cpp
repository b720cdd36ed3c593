#include "src/testing/compare/table.hpp"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <nlohmann/json.hpp>

#include "checker/support/assert.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

/// The two lines of a column's head.
std::array<std::string, 2> head_lines(const Column& column) {
  const std::size_t end = column.head.find('\n');
  if (end == std::string::npos) return {column.head, ""};
  return {column.head.substr(0, end), column.head.substr(end + 1)};
}

std::string aligned(const std::string& text, std::size_t width, bool right) {
  return right ? std::string(width - columns(text), ' ') + text : padded(text, width);
}

std::size_t column_named(const Table& table, std::string_view name) {
  const auto found = std::find_if(table.columns.begin(), table.columns.end(), [&](const Column& one) { return one.name == name; });
  CLIO_ASSERT(found != table.columns.end());
  return static_cast<std::size_t>(found - table.columns.begin());
}

/// One line, without blanks at its end.
void add_line(std::string& out, std::string line) {
  line.erase(line.find_last_not_of(' ') + 1);
  out += line + '\n';
}

std::vector<Table> parts_of(const Table& table) {
  if (table.parts.empty()) return {table};
  std::vector<Table> parts;
  for (const TablePart& wanted : table.parts) {
    Table part{.id = table.id, .title = wanted.title, .settings = {}, .columns = {}, .rows = {}, .group = table.group};
    part.rows.resize(table.rows.size());
    for (const std::string& name : wanted.columns) {
      part.columns.push_back(table.columns[column_named(table, name)]);
      for (std::size_t row = 0; row < table.rows.size(); ++row) part.rows[row].push_back(table.at(row, name));
    }
    parts.push_back(std::move(part));
  }
  return parts;
}

void add_grid(std::string& out, const Table& table) {
  std::vector<std::size_t> width;
  std::vector<bool> right;
  for (std::size_t i = 0; i < table.columns.size(); ++i) {
    const auto [first, second] = head_lines(table.columns[i]);
    width.push_back(std::max(columns(first), columns(second)));
    right.push_back(false);
    for (const std::vector<Cell>& row : table.rows) {
      width.back() = std::max(width.back(), columns(row[i].text()));
      right.back() = right.back() || row[i].kind() == Cell::Kind::number;
    }
  }
  const auto line = [&](const auto& text_at) {
    std::string text;
    for (std::size_t i = 0; i < table.columns.size(); ++i) text += (i == 0 ? "  " : "   ") + aligned(text_at(i), width[i], right[i]);
    add_line(out, std::move(text));
  };
  out += '\n';
  for (const std::size_t part : {std::size_t{0}, std::size_t{1}}) line([&](std::size_t i) { return head_lines(table.columns[i])[part]; });
  for (std::size_t row = 0; row < table.rows.size(); ++row) {
    if (table.group > 0 && row > 0 && row % table.group == 0) out += '\n';
    line([&](std::size_t i) { return table.rows[row][i].text(); });
  }
}

}  // namespace

Cell Cell::number(double value, int digits) { return {decimals(value, digits), Kind::number}; }

double Cell::value() const {
  CLIO_ASSERT(kind_ == Kind::number);
  return std::strtod(text_.c_str(), nullptr);
}

const Cell& Table::at(std::size_t row, std::string_view column) const {
  CLIO_ASSERT(row < rows.size());
  return rows[row][column_named(*this, column)];
}

std::string text_of(const Table& table) {
  std::string out = table.title + "\n";
  for (const std::string& line : table.settings) out += wrapped(line, 120, "  ") + "\n";
  std::vector<Column> shown;
  for (const Table& part : parts_of(table)) {
    if (!table.parts.empty()) out += "\n" + part.title + "\n";
    add_grid(out, part);
    for (const Column& column : part.columns) {
      if (std::none_of(shown.begin(), shown.end(), [&](const Column& one) { return one.name == column.name; })) shown.push_back(column);
    }
  }
  out += '\n';
  std::size_t widest = 0;
  for (const Column& column : shown) widest = std::max(widest, columns(column.name));
  for (const Column& column : shown) {
    std::string about = wrapped(column.about, 120, std::string(widest + 4, ' '));
    about.replace(2, columns(column.name), column.name);
    out += about + "\n";
  }
  return out;
}

std::string markdown_of(const Table& table) {
  std::string out;
  for (const std::string& line : table.settings) out += "- " + line + "\n";
  for (const Table& part : parts_of(table)) {
    out += "\n**" + part.title + "**\n\n|";
    for (const Column& column : part.columns) {
      auto [first, second] = head_lines(column);
      if (first.ends_with('-')) first.pop_back();
      else if (!second.empty()) first += ' ';
      out.append(" ").append(first).append(second).append(" |");
    }
    out += "\n|";
    for (std::size_t i = 0; i < part.columns.size(); ++i) out += " --- |";
    for (const std::vector<Cell>& row : part.rows) {
      out += "\n|";
      for (const Cell& cell : row) out += " " + cell.text() + " |";
    }
    out += '\n';
  }
  return out;
}

std::string json_of(const Table& table) {
  using Json = nlohmann::ordered_json;
  const auto json = [](const Cell& cell) -> Json {
    switch (cell.kind()) {
      case Cell::Kind::word: return cell.text();
      case Cell::Kind::number: return Json::parse(cell.text());
      case Cell::Kind::nothing: break;
    }
    return nullptr;
  };
  Json columns = Json::array(), rows = Json::array();
  for (const Column& column : table.columns) columns.push_back({{"name", column.name}, {"about", column.about}});
  for (const std::vector<Cell>& row : table.rows) {
    Json object = Json::object();
    for (std::size_t i = 0; i < row.size(); ++i) object[table.columns[i].name] = json(row[i]);
    rows.push_back(std::move(object));
  }
  return Json{{"schema", 1}, {"comparison", table.id}, {"title", table.title}, {"settings", table.settings}, {"columns", columns}, {"rows", rows}}.dump();
}

}  // namespace clio
