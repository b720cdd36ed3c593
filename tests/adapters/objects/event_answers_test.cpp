// Arguments and answers of users' objects in the formats that write an invocation and its completion apart.
#include <gtest/gtest.h>

#include <filesystem>
#include <set>
#include <sstream>

#include "adapters/format.hpp"
#include "adapters/lint.hpp"
#include "adapters/objects/lua_object.hpp"
#include "adapters/objects/shipped.hpp"
#include "tests/support/paths.hpp"

namespace clio {
namespace {

using ColumnMapping = std::map<std::string, std::string>;

HistoryOrErrors read_events(const char* format, const std::string& text, std::shared_ptr<const UserObject> object,
                            ColumnMapping columns = {}) {
  const std::string padded = text + std::string(kPaddingBytes, '\0');
  return read_text(*format_named(format), std::string_view(padded).substr(0, text.size()),
                   {.columns = std::move(columns), .object = std::move(object)});
}

std::string call_text(const History& history, std::size_t i) {
  const OpId op = id_at<OpId>(i);
  return history.value_at(history.expected(op)).to_json() +
         (history.success(op) ? "->" + history.value_at(history.value(op)).to_json() : "");
}

/// The requests and answers, or the error.
std::string calls_text(const HistoryOrErrors& history) {
  if (!history) return history.error().front().message;
  std::string text;
  for (std::size_t i = 0; i < history->size(); ++i) text += (i == 0 ? "" : " ") + call_text(*history, i);
  return text;
}

/// An ok operation in one field for values. An empty text is nil.
struct Exchange {
  std::string function, asked, answered;
};

std::string as_edn(const std::vector<Exchange>& operations) {
  std::string text;
  for (const Exchange& one : operations) {
    text += "{:type :invoke, :process 0, :f :" + one.function + ", :value " + (one.asked.empty() ? "nil" : one.asked) + "}\n";
    text += "{:type :ok, :process 0, :f :" + one.function + ", :value " + (one.answered.empty() ? "nil" : one.answered) + "}\n";
  }
  return text;
}

std::string from_edn(const char* object, const std::vector<Exchange>& operations, ColumnMapping columns = {}) {
  return calls_text(read_events("jepsen-edn", as_edn(operations), object_named_or_built_in(object), std::move(columns)));
}

/// What Jepsen's events and a table of events both say.
std::string from_both(const char* object, const std::vector<Exchange>& operations, const ColumnMapping& columns = {}) {
  std::string table = "type,process,op,value\n";
  for (const Exchange& one : operations)
    table += "invoke,0," + one.function + "," + one.asked + "\nok,0," + one.function + "," + one.answered + "\n";
  std::string edn = from_edn(object, operations, columns);
  EXPECT_EQ(calls_text(read_events("csv", table, object_named_or_built_in(object), columns)), edn);
  return edn;
}

TEST(EventAnswers, NilIsAnAnswer) {
  EXPECT_EQ(from_both("queue", {{"enqueue", "1", "1"}, {"dequeue", "", ""}}), R"({"op":"enqueue","value":1} {"op":"dequeue"}->null)");
  EXPECT_EQ(from_both("priority-queue", {{"insert", "1", "1"}, {"remove", "", ""}}), R"({"op":"insert","value":1} {"op":"remove"}->null)");
  EXPECT_EQ(from_both("lease", {{"acquire", "", "1"}, {"acquire", "", ""}}), R"({"op":"acquire"}->1 {"op":"acquire"}->null)");
}

TEST(EventAnswers, NilIsNoneWhereTheFileHasNoneAndTheScriptAnswersSomething) {
  EXPECT_EQ(from_both("semaphore", {{"acquire", "", ""}}), R"({"op":"acquire"})");
  const HistoryOrErrors history = read_events("jepsen-edn", as_edn({{"acquire", "", ""}}), shipped_object("semaphore"));
  EXPECT_TRUE(history->header().notes.back().text.starts_with("the operation 'acquire' always completes without a result"));
}

std::shared_ptr<const UserObject> waiting_cell() {
  return lua_object("cell.lua", R"(initial = { value = 0 }
function write(state, op) state.value = op.value end
function get(state) return state.value end
function take(state) if state.value == 0 then return blocked end return state.value end
)")
      .value();
}

TEST(EventAnswers, NilOfAReadIsAnAnswerWhateverTheScriptAnswersAtFirst) {
  EXPECT_EQ(from_both("log", {{"tail", "", ""}}), R"({"op":"tail"}->null)");
  EXPECT_EQ(calls_text(read_events("jepsen-edn", as_edn({{"get", "", ""}}), waiting_cell())), R"({"op":"get"}->null)");
  EXPECT_EQ(calls_text(read_events("csv", "process,op,result\n0,get,\n", waiting_cell())), R"({"op":"get"}->null)");
}

TEST(EventAnswers, NilThatMayBeNullOrNotRecordedIsAskedBack) {
  const auto events = [](ColumnMapping columns) {
    return calls_text(read_events("jepsen-edn", as_edn({{"write", "1", "1"}, {"take", "", ""}}), waiting_cell(), std::move(columns)));
  };
  EXPECT_TRUE(events({}).starts_with("found that take always completes with nil"));
  EXPECT_EQ(events({{"result", "value"}}), R"({"op":"write","value":1} {"op":"take"}->null)");
  EXPECT_EQ(events({{"ignore", "result"}}), R"({"op":"write","value":1} {"op":"take"})");
  EXPECT_EQ(
      calls_text(read_events("csv", "type,process,op,value\ninvoke,0,write,1\nok,0,write,1\n", waiting_cell(), {{"result", "value"}})),
      R"({"op":"write","value":1})");

  const auto rows = [](ColumnMapping columns) {
    return calls_text(read_events("csv", "process,op,result\n0,acquire,1\n1,acquire,\n", shipped_object("lease"), std::move(columns)));
  };
  EXPECT_TRUE(rows({}).starts_with("found an empty result for acquire"));
  EXPECT_EQ(rows({{"answer", "result"}}), R"({"op":"acquire"}->1 {"op":"acquire"}->null)");
  EXPECT_EQ(rows({{"result", "result"}}), R"({"op":"acquire"}->1 {"op":"acquire"})");
}

TEST(EventAnswers, TheStoreMayChooseWhatIsWritten) {
  EXPECT_EQ(calls_text(read_events("jepsen-edn", as_edn({{"write", "", "9"}}), waiting_cell())), R"({"op":"write","value":9})");
}

std::string with_script(const std::string& script, const std::vector<Exchange>& operations) {
  return calls_text(read_events("jepsen-edn", as_edn(operations), lua_object("own.lua", script).value()));
}

TEST(EventAnswers, RunningTheScriptShowsThatAValueIsAnArgument) {
  for (const char* script : {"function stamp(state, op)\n-- does not return a number\nstate.last = op.value end",
                             "function stamp(state, op) state.last = op.value return nil end",
                             "local function set(s, v) s.last = v end\nfunction stamp(state, op) return set(state, op.value) end",
                             "operations = { stamp = function(state, op) state.last = op.value end }"})
    EXPECT_EQ(with_script(script, {{"stamp", "", "5"}, {"stamp", "", "9"}}), R"({"op":"stamp","value":5} {"op":"stamp","value":9})")
        << script;
  const std::string answers_later = "function claim(state, op) if state.owner then return state.owner end state.owner = op.value or 1 end";
  EXPECT_EQ(with_script(answers_later, {{"claim", "", ""}, {"claim", "", "7"}}), R"({"op":"claim"}->null {"op":"claim"}->7)");
}

TEST(EventAnswers, NilIsAnAnswerIfTheOperationReturnsAValueInSomeState) {
  const std::string check = "function check(state) if state.stale then return 'stale' end end\n";
  EXPECT_EQ(with_script(check, {{"check", "", ""}}), R"({"op":"check"}->null)");
  EXPECT_EQ(with_script("function check(state) return blocked and nil end", {{"check", "", ""}}), R"({"op":"check"}->null)");
  EXPECT_EQ(with_script("function wait(state) --[[ no return value ]] if not state.open then return blocked; end end", {{"wait", "", ""}}),
            R"({"op":"wait"})");
}

TEST(EventAnswers, ACommentDoesNotSplitTheValueOfACas) {
  EXPECT_EQ(with_script("-- op.expected is not used\nfunction cas(state, op) state.value = op.value[2] end", {{"cas", "[1 2]", "[1 2]"}}),
            R"({"op":"cas","value":[1,2]})");
}

TEST(EventAnswers, AnAnswerMayEqualWhatWasGiven) {
  EXPECT_EQ(from_both("tally", {{"add", "1", "1"}, {"add", "1", "2"}}), R"({"op":"add","value":1}->1 {"op":"add","value":1}->2)");
  EXPECT_EQ(from_edn("versioned-register", {{"put", "1", "1"}, {"put", "2", ":conflict"}}),
            R"({"op":"put","value":1} {"op":"put","value":2}->"conflict")");
}

TEST(EventAnswers, RepeatedValuesThatMayBeAnswersAreAskedBack) {
  const std::vector<Exchange> adds{{"add", "1", "1"}};
  EXPECT_TRUE(from_both("tally", adds).starts_with("found that add always completes with the value of its invocation"));
  EXPECT_EQ(from_both("tally", adds, {{"result", "value"}}), R"({"op":"add","value":1}->1)");
  EXPECT_EQ(from_both("tally", adds, {{"ignore", "result"}}), R"({"op":"add","value":1})");
}

TEST(EventAnswers, AKeyMayComeWithTheCompletion) {
  EXPECT_EQ(from_both("ids", {{"generate", "", "7"}}), R"({"op":"generate","value":7})");
  const HistoryOrErrors history = read_events("recording", R"({"clio_recording":1,"object":"ids"}
{"invoke":0,"process":0,"op":"generate","time":0}
{"complete":0,"status":"ok","value":7,"time":1}
)",
                                              nullptr);
  ASSERT_EQ(calls_text(history), R"({"op":"generate","value":7})");
  ASSERT_EQ(history->key_count(), 1u);
  EXPECT_EQ(history->key_name(history->key(OpId{0})), Value(7));
}

TEST(EventAnswers, JepsensCompletionMayAddAKeyButNotChangeIt) {
  const auto with_keys = [](const std::string& called) {
    const std::string events = "{:type :invoke, :process 0, :f :read" + called + "}\n{:type :ok, :process 0, :f :read, :key 2, :value 5}\n";
    return calls_text(read_events("jepsen-edn", events, shipped_object("tally")));
  };
  EXPECT_EQ(with_keys(""), R"({"key":2,"op":"read"}->5)");
  EXPECT_EQ(with_keys(", :key 1"), "found the key 2; expected 1, the key that process 0 used in the invocation in line 1");
}

TEST(EventAnswers, ARecordingLosesNoneToAMemberOfTheInvocation) {
  EXPECT_EQ(calls_text(read_events("recording", R"({"clio_recording":1,"object":"tally"}
{"invoke":0,"process":0,"op":"add","value":2,"time":0}
{"complete":0,"status":"ok","value":5,"time":1}
{"invoke":1,"process":0,"op":"read","value":null,"time":2}
{"complete":1,"status":"ok","value":5,"time":3}
{"invoke":2,"process":0,"op":"add","value":3,"time":4}
)",
                                   nullptr)),
            R"({"op":"add","value":2}->5 {"op":"read"}->5 {"op":"add","value":3})");
}

TEST(EventAnswers, ARowMayHaveThemInEitherColumn) {
  EXPECT_EQ(calls_text(read_events("csv", "process,op,value,result\n0,add,2,2\n0,read,7,\n0,read,,\n", shipped_object("tally"))),
            R"({"op":"add","value":2}->2 {"op":"read"}->7 {"op":"read"}->0)");
}

TEST(EventAnswers, AnEmptyResultIsNullWhereThatTellsSomething) {
  const std::string expected = R"({"op":"insert","value":2} {"op":"remove"}->null)";
  const auto queue = shipped_object("priority-queue");
  EXPECT_EQ(calls_text(read_events("csv", "process,op,value,result\n0,insert,2,\n0,remove,,\n", queue)), expected);
  EXPECT_EQ(calls_text(read_events(
                "csv", "type,process,op,value,result\ninvoke,0,insert,2,\nok,0,insert,2,\ninvoke,0,remove,,\nok,0,remove,,\n", queue)),
            expected);
  EXPECT_EQ(from_both("mutex", {{"acquire", "", ""}}), R"({"op":"acquire"})");
}

TEST(EventAnswers, JepsensValuesMayHoldKeys) {
  EXPECT_EQ(from_edn("log", {{"append", "[9223372036854775808N 7]", "[9223372036854775808N 0]"}}),
            R"({"key":9223372036854775808,"op":"append","value":7}->0)");
  EXPECT_EQ(from_edn("semaphore", {{"acquire", R"(["s" nil])", R"(["s" nil])"}, {"release", R"(["s" 1])", R"(["s" :ok])"}}),
            R"({"key":"s","op":"acquire"} {"key":"s","op":"release","value":1}->"ok")");
  EXPECT_EQ(from_edn("queue", {{"enqueue", "[1 2]", "[1 2]"}, {"dequeue", "", "[1 2]"}}),
            R"({"op":"enqueue","value":[1,2]} {"op":"dequeue"}->[1,2])");
}

TEST(EventAnswers, JepsensEventsMayHaveFurtherArgumentsAndAResult) {
  const std::string events =
      "{:type :invoke, :process :a, :f :insert, :value 1, :priority 3}\n{:type :ok, :process :a, :f :insert, :value 1}\n"
      "{:type :invoke, :process :b, :f :remove, :value nil}\n{:type :ok, :process :b, :f :remove, :value nil, :result nil}\n";
  EXPECT_EQ(calls_text(read_events("jepsen-edn", events, shipped_object("priority-queue"))),
            R"({"op":"insert","priority":3,"value":1} {"op":"remove"}->null)");
  EXPECT_EQ(from_edn("register", {{"cas", "[1 2]", "[1 2]"}}), R"({"expected":1,"op":"cas","value":2}->true)");
}

TEST(EventAnswers, ACompletionAloneIsRefusedIfItsValueMayBeAnAnswer) {
  const std::string insert = "{:type :ok, :process 0, :f :insert, :value 1}\n";
  EXPECT_EQ(calls_text(read_events("jepsen-edn", insert, shipped_object("priority-queue"))), R"({"op":"insert","value":1})");
  EXPECT_FALSE(read_events("jepsen-edn", insert + "{:type :ok, :process 0, :f :remove, :value 2}\n", shipped_object("priority-queue")));
}

TEST(EventAnswers, SurviveJepsensWriters) {
  std::size_t files = 0;
  for (const auto& file : std::filesystem::directory_iterator(test::source_dir() + "/histories/objects")) {
    const auto loaded = load(file.path().string());
    ASSERT_TRUE(loaded);
    const History& history = loaded->history;
    std::multiset<std::string> written;
    for (std::size_t i = 0; i < history.size(); ++i) written.insert(call_text(history, i));
    for (const char* format : {"jepsen-edn", "jepsen-json"}) {
      std::ostringstream text;
      (void)format_named(format)->write(history, text, {.lossy = true});
      const HistoryOrErrors again = read_events(format, text.str(), history.header().user);
      ASSERT_TRUE(again) << again.error().front().message << "\n" << text.str();
      std::multiset<std::string> read;
      for (std::size_t i = 0; i < again->size(); ++i) read.insert(call_text(*again, i));
      EXPECT_EQ(read, written) << text.str();
    }
    ++files;
  }
  EXPECT_GE(files, 24u);
}

std::string missing_answers_in(const char* object, const std::string& lines) {
  for (const LintFinding& finding : lint(*read_events("native", lines, shipped_object(object)))) {
    if (finding.rule == "missing-answers") return finding.message;
  }
  return {};
}

TEST(EventAnswers, ThatAreMissingAreReported) {
  const std::string answered = "{\"process\":0,\"op\":\"acquire\",\"result\":1}\n";
  EXPECT_TRUE(missing_answers_in("lease", answered + R"({"process":0,"op":"acquire"})").starts_with("1 ok operation has no result"));
  EXPECT_NE(missing_answers_in("lease", R"({"process":0,"op":"acquire","reslt":1})").find("\"reslt\""), std::string::npos);
  EXPECT_NE(missing_answers_in("sorted-map", R"({"process":0,"op":"get","key":"x","value":1})"), "");
  EXPECT_EQ(missing_answers_in("lease", answered + R"({"process":0,"op":"expire","token":1})"), "");
  EXPECT_EQ(missing_answers_in("lease", answered + R"({"process":0,"op":"acquire","status":"unknown"})"), "");
}

}  // namespace
}  // namespace clio
