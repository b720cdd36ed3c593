// Events printed plainly, which have a reader of their own, mean what they mean to the reader of tokens; also where they are damaged.
#include <gtest/gtest.h>

#include <algorithm>
#include <random>
#include <string>
#include <vector>

#include "adapters/formats/jepsen/jepsen_history.hpp"
#include "adapters/formats/jepsen/plain_event.hpp"
#include "tests/adapters/native_text.hpp"
#include "tests/support/jepsen_readers.hpp"

namespace clio {
namespace {

using edn::Syntax;

/// Whether an event stands in `text` that is taken for a plain one.
bool is_plain(std::string_view text, Syntax syntax) {
  const std::string whole = std::string(text) + std::string(40, ' ');  // what a text ends with is not read plainly
  jepsen::PlainEventReader reader(whole, syntax);
  const ReadOptions options;
  jepsen::Words words(options);
  return reader.read(1, 1, words) != nullptr;
}

TEST(JepsenPlainEvents, AreThoseThatJepsenPrints) {
  for (const char* text :
       {"{:type :invoke, :f :read, :value nil, :process 0, :time 123, :index 4}",
        "{:index 0, :time 1700000000123456789, :type :ok, :process 12, :f :txn, :value [[:append :x 1] [:r 3 [1 2]] [:r \"y\" nil]]}",
        "{:type :fail :f :cas :value [:k [1 -2]] :process -1}", "{:type :info, :f :write, :value [3 \"a b\"]}"})
    EXPECT_TRUE(is_plain(text, Syntax::edn)) << text;
  for (const char* text : {R"({"index":0,"type":"invoke","process":0,"f":"txn","value":[["append","x",1],["r","y",null]]})",
                           R"({"type": "ok", "f": "write", "key": 5, "value": true, "time": 0})"})
    EXPECT_TRUE(is_plain(text, Syntax::json)) << text;
}

TEST(JepsenPlainEvents, AreNoneWhereATokenMayMeanMore) {
  for (const char* text :
       {"{}", "{:type :sleep}", "{:type :ok, :type :ok}", "{:value 1.5}", "{:value 012}", "{:value 12N}", "{:value :a/b}",
        "{:value \"a\\n\"}", "{:process :nemesis}", "{:time 99999999999999999999}", "{:error :timeout}", "{:value [1 2}", "{:value 1",
        "{:value #{1}}", "{:f :read :value}", "{:typ :ok}", "{:type :okay}", "{:value nils}", "{:value [1 2]"})
    EXPECT_FALSE(is_plain(text, Syntax::edn)) << text;
  for (const char* text :
       {R"({"type":"ok" "f":"read"})", R"({"value":[1 2]})", R"({"value":1,})", R"({"value":nil})", R"({"f":read})", R"({"value":-0})"})
    EXPECT_FALSE(is_plain(text, Syntax::json)) << text;
}

/// Histories as they may be, whose events have their members in some order and values of some form.
class Histories {
 public:
  explicit Histories(Syntax syntax) : json_(syntax == Syntax::json) {}

  std::string next() {
    static const std::vector<std::vector<std::string>> kObjects{{"read", "write", "cas"}, {"read", "add"}, {"enqueue", "dequeue"},
                                                                {"acquire", "release"},   {"txn"},         {"read", "write", "rename"}};
    const std::vector<std::string>& functions = one_of(kObjects);
    const int keys = static_cast<int>(below(3));  // none, before each value, beside it
    const bool enclosed = json_ || below(2) == 0;
    std::string text = enclosed ? "[" : "";
    std::vector<std::string> open(3);
    for (std::size_t i = 0, events = 1 + below(12); i < events; ++i) {
      const std::size_t process = below(3);
      const bool invokes = open[process].empty();
      if (invokes) open[process] = one_of(functions);
      const std::string function = invokes || below(40) != 0 ? open[process] : "read";
      std::string value = value_of(function, invokes);
      if (keys == 1) value = list({scalar(), value});
      std::vector<std::string> members{member("type", name(invokes ? "invoke" : one_of<std::string>({"ok", "ok", "ok", "fail", "info"}))),
                                       member("f", name(function)),
                                       member("value", value),
                                       member("process", std::to_string(process)),
                                       member("time", std::to_string(i * 7 + below(9))),
                                       member("index", std::to_string(i))};
      if (!invokes) open[process].clear();
      if (keys == 2) members.push_back(member("key", scalar()));
      if (below(9) == 0) members.push_back(member("error", name("timeout")));
      if (below(4) == 0) std::shuffle(members.begin(), members.end(), random_);
      if (i != 0) text += std::string(json_ ? "," : "") + (below(6) == 0 ? " " : "\n");
      text += "{";
      for (std::size_t m = 0; m < members.size(); ++m) text += (m == 0 ? "" : json_ && below(2) == 0 ? "," : ", ") + members[m];
      text += "}";
    }
    return text + (enclosed ? "]\n" : "\n");
  }

  /// A text with some of its bytes gone, doubled or replaced.
  std::string damaged(std::string text) {
    for (std::size_t i = 0, times = 1 + below(3); i < times && !text.empty(); ++i) {
      const std::size_t at = below(text.size());
      constexpr std::string_view kBytes = "{}[]\":, \n\\0-9nx;#";
      switch (below(4)) {
        case 0: text.erase(at, 1 + below(6)); break;
        case 1: text.insert(at, text.substr(at, 1 + below(9))); break;
        case 2: text[at] = kBytes[below(kBytes.size())]; break;
        default: text.resize(at + 1); break;
      }
    }
    return text;
  }

 private:
  std::size_t below(std::size_t n) { return static_cast<std::size_t>(random_() % n); }
  template <class T>
  T one_of(const std::vector<T>& all) {
    return all[below(all.size())];
  }
  [[nodiscard]] std::string name(const std::string& word) const { return json_ ? "\"" + word + "\"" : ":" + word; }
  std::string member(const std::string& called, const std::string& value) {
    return name(called) + (!json_ ? " " : below(2) == 0 ? ":" : ": ") + value;
  }
  std::string list(const std::vector<std::string>& elements) {
    std::string text = "[";
    for (std::size_t i = 0; i < elements.size(); ++i) text += (i == 0 ? "" : json_ ? "," : " ") + elements[i];
    return text + "]";
  }
  std::string scalar() {
    const std::size_t number = below(4);
    return below(12) == 0  ? one_of<std::string>(
                                 {json_ ? "null" : "nil", "true", "1.5", "-3", "\"a\\\\b\"", "\"\u00e9\"", "18446744073709551615", "[1]"})
           : below(2) == 0 ? std::to_string(number)
                           : "\"k" + std::to_string(number) + "\"";
  }
  std::string value_of(const std::string& function, bool invokes) {
    const std::string nothing = json_ ? "null" : "nil";
    if (function == "txn") return list({list({name("r"), scalar(), invokes ? nothing : scalar()}), list({name("w"), scalar(), scalar()})});
    if (function == "cas") return list({scalar(), scalar()});
    const bool asks = function == "read" || function == "dequeue" || function == "acquire" || function == "release";
    return asks && invokes ? nothing : scalar();
  }

  bool json_;
  std::mt19937_64 random_{20261224};
};

class JepsenReaders : public testing::TestWithParam<Syntax> {};

TEST_P(JepsenReaders, MakeTheSameOfAnyText) {
  Histories histories(GetParam());
  const auto read = GetParam() == Syntax::edn ? read_jepsen_edn : read_jepsen_json;
  std::size_t good = 0;
  for (int i = 0; i < 3000; ++i) {
    const std::string text = histories.next(), damaged = histories.damaged(text);
    for (const std::string& each : {text, damaged}) ASSERT_EQ(test::difference_without_plain_events(each, GetParam()), "") << each;
    good += test::read_padded(read, text) ? 1 : 0;
  }
  EXPECT_GT(good, 300u);  // else little was compared but messages
}

INSTANTIATE_TEST_SUITE_P(Both, JepsenReaders, testing::Values(Syntax::edn, Syntax::json),
                         [](const auto& both) { return both.param == Syntax::edn ? "Edn" : "Json"; });

}  // namespace
}  // namespace clio
