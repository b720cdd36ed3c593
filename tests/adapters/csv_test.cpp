#include "adapters/formats/csv/csv.hpp"

#include <gtest/gtest.h>

#include <cstdio>
#include <fstream>
#include <sstream>

#include "tests/adapters/native_text.hpp"
#include "tests/support/histories.hpp"
#include "tests/support/history_difference.hpp"
#include "tests/support/paths.hpp"

namespace clio {
namespace {

using test::native;
using test::written_native;

History csv(std::string_view text, const ReadOptions& options = {}) { return test::history_of(read_csv, text, options); }

std::string csv_complaint(std::string_view text, const ReadOptions& options = {}) {
  const HistoryOrErrors history = test::read_padded(read_csv, text, options);
  return history ? "" : history.error().front().message;
}

std::string written_csv(const History& history) {
  std::ostringstream out;
  for (const std::string& lost : write_csv(history, out)) ADD_FAILURE() << lost;
  return out.str();
}

TEST(Csv, ReadsARowAnOperation) {
  EXPECT_EQ(written_native(csv(test::corpus_file("csv/documented.csv"))), R"({"clio":1}
{"process":0,"op":"write","key":"x","value":1,"call":0,"return":5,"node":"n1","version":4}
{"process":1,"op":"read","key":"x","value":[1,"a"],"call":6,"return":9}
{"process":1,"op":"cas","key":"a b","expected":null,"value":2,"success":true,"call":10,"return":12}
{"process":0,"op":"delete","key":"x","call":13,"return":null}
)");
}

TEST(Csv, ReadsTransactionsQuotesAndStringsThatLookLikeNumbers) {
  EXPECT_EQ(written_native(csv(test::corpus_file("csv/lists.csv"))), R"({"clio":1,"object":"list"}
{"process":"p1","txn":[{"op":"append","value":1},{"op":"read","value":[1]}]}
{"process":2,"txn":[{"op":"append","value":"two\nlines"}],"status":"fail"}
{"process":3,"txn":[{"op":"append","value":"007"}],"status":"unknown"}
)");
}

TEST(Csv, TakesOtherNamesOfColumns) {
  const ReadOptions options{.columns = {{"process", "client"}, {"op", "verb"}, {"value", "arg"}}};
  EXPECT_EQ(written_native(csv("when,verb,client,arg\n5,write,a,1\n", options)),
            "{\"clio\":1}\n{\"process\":\"a\",\"op\":\"write\",\"value\":1}\n");
  EXPECT_EQ(csv_complaint("client,op\n0,read\n", options),
            "found no column 'verb', which is mapped to op (the columns are 'client' and 'op')");
  EXPECT_TRUE(csv_complaint("process,op\n0,read\n", {.columns = {{"verb", "op"}}})
                  .starts_with("found the unknown name 'verb' in the mapping; expected process, op, "));
}

TEST(Csv, TellsTheObjectByItsOperations) {
  for (const auto& [rows, object] : {std::pair{"0,read,1\n", Object::register_},
                                     {"0,add,1\n0,read,1\n", Object::counter},
                                     {"0,add,1\n0,read,[1]\n", Object::set},
                                     {"0,remove,1\n", Object::set},
                                     {"0,push,1\n", Object::stack},
                                     {"0,dequeue,\n", Object::queue},
                                     {"0,acquire,\n", Object::mutex}}) {
    EXPECT_EQ(csv(std::string("process,op,value\n") + rows).object(), object) << rows;
  }
}

TEST(Csv, WritesWhatItReadsBackTheSame) {
  for (const char* text : {R"({"process":0,"op":"write","key":"a,\"b","value":"null","call":-1,"return":5}
{"process":"7","op":"read","key":7,"value":null,"call":6,"return":null}
{"process":1,"op":"cas","key":"x","expected":null,"value":[1,[2.5,"c"]],"success":false,"call":10,"return":12,"status":"fail","node":3,"version":-4}
)",
                           "{\"process\":\"p\",\"txn\":[{\"op\":\"write\",\"key\":1,\"value\":\"two\\nlines\"},{\"op\":\"delete\",\"key\":"
                           "1}]}\n{\"process\":\"p\",\"op\":\"read\",\"key\":1,\"value\":\"\"}\n",
                           "{\"object\":\"queue\"}\n{\"process\":0,\"op\":\"dequeue\",\"value\":null}\n{\"process\":0,\"op\":\"enqueue\","
                           "\"value\":\"true\",\"status\":\"unknown\"}\n"}) {
    const History h = native(text);
    EXPECT_EQ(test::difference(h, csv(written_csv(h))), "") << written_csv(h);
  }
}

TEST(Csv, ReadsWhatSpreadsheetsWrite) {
  const std::string plain = "process,op,key,value,call,return\n0,write,a b,1,0,5\n1,read,a b,1,6,\n";
  const History expected = csv(plain);
  for (const char* text : {"sep=;\r\nprocess;op;key;value;call;return\r\n0;write;a b;1;0;5\r\n1;read;a b;1;6;\r\n",
                           "process\top\tkey\tvalue\tcall\treturn\n0\twrite\ta b\t1\t0\t5\n1\tread\ta b\t1\t6\t\n",
                           "\"process,op,key,value,call,return\"\n\"0,write,a b,1,0,5\"\n\"1,read,a b,1,6,\"\n",
                           ",process,op,key,value,call,return\n0,0.0,write,a b,1.0,0,5.0\n1,1.0,read,a b,1.0,6,NaN\n",
                           "process,op,key,value,call,return,,\n0,write,a b,1,0,5,,\n,,,,,,,\n1,read,a b,1,6,,,\n,,,,,,,\n",
                           "\xEF\xBB\xBF\"process\",\"op\",\"key\",\"value\",\"call\",\"return\"\n\"0\",\"write\",\"a "
                           "b\",\"1\",\"0\",\"5\"\n\"1\",\"read\",\"a b\",\"1\",\"6\",\"\"\n",
                           "process,op,key,value,call,return\r0,write,a b,1,0,5\r1,read,a b,1,6,\r",
                           "```csv\nprocess,op,key,value,call,return\n0,write,a b,1,0,5\n1,read,a b,1,6,\n```\n",
                           "process, op, key, value, call, return\n# a remark\n0, write, a b, 1, 0, 5\n1, read, a b, 1, 6,\n"}) {
    EXPECT_EQ(test::difference(expected, csv(text)), "") << text;
  }
  const History titled = csv("Run of 5 May;;\n;;\nnode 3;on disk;\nprocess;op;value\n0;write;1\n");
  EXPECT_EQ(titled.header().name, "Run of 5 May");
  EXPECT_EQ(titled.header().about, "node 3, on disk");
}

TEST(Csv, ANoteBelowAnEmptyRowMayHaveCommas) {
  const std::string rows = "process,op,key,value\n0,write,x,1\n1,read,x,1\n";
  const History expected = csv(rows);
  for (const char* note : {"\nNote: clocks were synchronised, see the wiki\n", ",,,\nMeasured by,Ana,on,Monday\n", "\nSource:,the lab\nNote, one more, and another\n"})
    EXPECT_EQ(test::difference(expected, csv(rows + note)), "") << note;
  EXPECT_EQ(csv(rows + "\n1,read,x,1\n").size(), 3u);
  for (const char* operation : {"\n1,save it,x,1\n", "\nana,save,x,y\n", "Note: a table, with more\n"})
    EXPECT_FALSE(test::read_padded(read_csv, rows + operation)) << operation;
}

TEST(Csv, PassesOverWhatStandsAroundTheRows) {
  const History expected = csv("process,op,key,value\n0,write,x,1\n1,read,x,1\n");
  for (const char* text : {
           " id | process |  op   | key | value \n----+---------+-------+-----+-------\n  1 |       0 | write | x   |     1\n  2 |       1 "
           "| read  | x   |     1\n(2 rows)\n\n",
           "+---------+-------+-----+-------+\n| process | op    | key | value |\n+---------+-------+-----+-------+\n|       0 | write | x "
           "  |     1 |\n"
           "|       1 | read  | x   |     1 |\n+---------+-------+-----+-------+\n2 rows in set (0.00 sec)\n",
           "| process | op | key | value |\n|---|:--:|:--|--:|\n| 0 | write | x | 1 |\n| 1 | read | x | 1 |\n",
           "process,op,key,value\n0,write,x,1\nprocess,op,key,value\n1,read,x,1\n",
           "process;op;key;value\n0;write;x;1\n1;read;x;1\n;;;\nTotal;2;;\n",
           "process,op,key,value\n0,write,x,1\n1,read,x,1\n\nNode 3 was slow.\n",
       }) {
    EXPECT_EQ(test::difference(expected, csv(text)), "") << text;
  }
  EXPECT_EQ(csv_complaint("process,op,key,value\n0,write,x,1\n1\n"), "found 1 cells; expected 4, as in the header row")
      << "a row that was cut off";
  EXPECT_EQ(csv("process,op,value\ntotal,write,1\n").size(), 1u);
}

TEST(Csv, ReadsColumnsWithBlanksBetweenThem) {
  const std::string expected = written_native(csv("process,op,key,value\n0,write,fig,1\n1,read,fig,1\n"));
  const std::string printed =
      "   process     op  key  value\n0        0  write  fig      1\n1        1   read  fig      1\n\n[2 rows x 4 columns]\n";
  for (const std::string& text : {std::string("process  op     key  value\n0        write  fig  1\n1        read   fig  1\n"), printed}) {
    EXPECT_TRUE(recognises_csv(text));
    EXPECT_EQ(written_native(csv(text)), expected);
  }
  EXPECT_FALSE(recognises_csv("The client chose an operation\nand went home after that\n"));
}

TEST(Csv, PassesOverUnitsBelowTheNames) {
  EXPECT_EQ(written_native(csv("process,op,key,value,call,return\n,,,-,(ms),[ms]\n0,write,x,1,0,5\n")),
            written_native(csv("process,op,key,value,call,return\n0,write,x,1,0,5\n")));
  EXPECT_EQ(csv_complaint("process,op,key,value,start,latency\n,,,,s,ms\n0,write,x,1,0,5\n"),
            "the row below the header lists time units that differ between columns; put each unit in its column's name instead, as in start_s and latency_ms");
}

TEST(Csv, TakesNumbersAsPeopleTypeThem) {
  EXPECT_EQ(written_native(
                csv("process,op,key,value\n\xEF\xBC\x91,\xEF\xBD\x97\xEF\xBD\x92\xEF\xBD\x89\xEF\xBD\x94\xEF\xBD\x85,x,\xEF\xBC\x92\n")),
            "{\"clio\":1}\n{\"process\":1,\"op\":\"write\",\"key\":\"x\",\"value\":2}\n")
      << "in full width";
  EXPECT_EQ(csv("process,op,key,value\n0,write,x,\"1,200\"\n1,read,x,\"1,200\"\n").size(), 2u) << "one spelling is one value";
  EXPECT_EQ(csv_complaint("process,op,key,value\n0,write,x,\"1,200\"\n1,read,x,1200\n"),
            "found '1200' in the column 'value', but '1,200' in line 2; these may be two spellings of the same value.\n  - If they are different: clio check --columns exact=value FILE\n  - If they are the same: clio check --columns loose=value FILE");
  EXPECT_EQ(written_native(csv(std::string_view("process,op,key,value\n0\0,write,x,ann\0\n", 37))),
            written_native(csv("process,op,key,value\n0,write,x,ann\n")))
      << "fields of a fixed width";
  for (const char* error : {"#DIV/0!", "#NAME?", "#####"}) {
    EXPECT_EQ(csv_complaint("process,op,key,value\n0,write,x," + std::string(error) + "\n"),
              "in the column 'value', found '" + std::string(error) +
                  "', which is a spreadsheet's error indicator; expected the actual value (fix the cell before saving)");
  }
  EXPECT_EQ(csv("process,op,key,value\n0,write,x,#5\n").size(), 1u);
}

TEST(Csv, SaysWhatIsEmpty) {
  EXPECT_TRUE(csv("client,action,key,value\n").empty()) << "names alone are a table without operations";
  EXPECT_EQ(csv_complaint("client,action,key,value\n,put,x,1\n,get,x,1\n"),
            "found no values in the column 'client'; expected the process in each row");
  EXPECT_EQ(csv_complaint("process,op,key,value\n0,,x,1\n1,,x,1\n"), "found no values in the column 'op'; expected the op in each row");
  EXPECT_EQ(csv("Process,Op,Value,Expected,Success\n0,cas,1,null,true\n").size(), 1u) << "what a cas expects may be null in all rows";
}

TEST(Csv, WritesWordsForNothingInQuotes) {
  const History h = native("{\"process\":\"None\",\"op\":\"write\",\"key\":\"nil\",\"value\":\"NaN\"}\n");
  EXPECT_EQ(test::difference(h, csv(written_csv(h))), "") << written_csv(h);
}

TEST(Csv, NamesWhatItCannotHold) {
  std::ostringstream out;
  const History h = native(
      "{\"name\":\"n\",\"object\":\"set\",\"clock\":{\"uncertainty\":2}}\n{\"process\":\"\",\"op\":\"add\",\"value\":1,\"call\":1,"
      "\"return\":2}\n");
  const std::vector<std::string> expected{"the object type set, because it cannot be inferred from the operations",
                                          "process names that are neither integers nor non-empty strings",
                                          "the header's name, description and expectations", "the header's clock settings"};
  EXPECT_EQ(write_csv(h, out), expected);
  EXPECT_EQ(out.str(), "");
  EXPECT_EQ(write_csv(native("{\"initial\":5}\n{\"process\":0,\"op\":\"read\",\"value\":5}\n"), out),
            std::vector<std::string>{"an initial value"});
  EXPECT_EQ(write_csv(h, out, {.lossy = true}), expected);
  EXPECT_EQ(out.str(), "process,op,value,call,return\n\"\"\"\"\"\",add,1,1,2\n");
}

TEST(Csv, TakesTheMappingOfColumnsFromAFile) {
  const std::string folder = test::source_dir() + "/tests/conformance/formats/csv/";
  const auto columns = read_columns(folder + "columns.json");
  ASSERT_TRUE(columns) << columns.error().message;
  EXPECT_EQ(*columns, (std::map<std::string, std::string>{{"process", "client"}, {"op", "verb"}, {"call", "start"}, {"return", "end"}}));
  const auto loaded = load(folder + "other_names.csv", nullptr, {.columns = *columns});
  ASSERT_TRUE(loaded) << loaded.error().front().message;
  EXPECT_EQ(loaded->format->id, "csv");
  EXPECT_EQ(loaded->history.size(), 2u);
}

TEST(Csv, RefusesAMappingThatIsNone) {
  const std::string path = testing::TempDir() + "/clio-columns.json";
  const auto message = [&](std::string_view text) {
    std::ofstream(path) << text;
    const auto columns = read_columns(path);
    return columns ? std::string("read") : std::to_string(columns.error().line) + ": " + columns.error().message;
  };
  EXPECT_EQ(message("[1]"), "0: found an array; expected an object that maps fields to column names, such as {\"process\":\"client\"}");
  EXPECT_EQ(message("{\"process\":1}"), "0: the column for \"process\" is the number 1; expected a column name");
  EXPECT_EQ(message("{\"op\":\"a\",\n\"op\":\"b\"}"),
            "1: column 1: found the field \"op\" more than once in one object; expected each field once");
  EXPECT_EQ(message("{\"op\":\"\xff\"}"), "1: column 8: found a byte that is not UTF-8; expected text in UTF-8");
  EXPECT_FALSE(read_columns(path + ".missing"));
  std::remove(path.c_str());
}

TEST(Csv, KnowsItsFormatByTheNamesOfItsColumns) {
  for (const char* text : {"process,op\n", "\nvalue,\"op\",process\r\n", "process;op\n", "client\taction\n", "A title\n\nsep,client,op\n",
                           "sep=|\nprocess|op\n", "\"process,op\"\n"}) {
    EXPECT_EQ(recognise("", text), format_named("csv")) << text;
  }
  for (const char* text : {"process", "", "; process, op\n{:type :invoke, :f :read}\n", "a,b\n"})
    EXPECT_NE(recognise("", text), format_named("csv")) << text;
  EXPECT_EQ(recognise("a.csv", "client,verb\n"), format_named("csv"));
  EXPECT_EQ(recognise("a.txt", "who;what;when\nann;get;5\n"), format_named("csv"));
  EXPECT_EQ(recognise("a.txt", "This, and\nthat, and, so on\n"), nullptr);
}

}  // namespace
}  // namespace clio
