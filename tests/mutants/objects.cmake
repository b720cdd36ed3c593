# Objects that users write.
mutant(NAME user_steps_forget_the_answer TESTS clio_objects_tests FILE checker/objects/user_space.cpp
  FIND "else if (answered && found_->recorded(history_.value(op), reply.in_any_order) != reply.answer)"
  REPLACE "else if (answered && reply.answer == kNothing)"
  CAUGHT_BY "AsText/BuiltInObject.HasTheSameVerdictsAsItsText/register" FEW)
mutant(NAME recent_steps_forget_the_state TESTS clio_objects_tests FILE checker/objects/user_space.cpp
  FIND "recent.state == state && recent.op == op"
  REPLACE "recent.op == op"
  CAUGHT_BY "Of/EagerSearch.*")
mutant(NAME choose_takes_the_first TESTS clio_objects_tests FILE adapters/objects/lua_machine.cpp
  FIND "if (choices_.empty()) return;"
  REPLACE "return;"
  CAUGHT_BY "LuaObject.TriesAllThatACorrectServerMayChoose")
mutant(NAME answers_may_lack_members TESTS clio_objects_tests FILE adapters/objects/lua_values.cpp
  FIND "return size_of(state, index) == static_cast<lua_Integer>(members.size() / 2);"
  REPLACE "return true;"
  CAUGHT_BY "LuaObject.ComparesAnswersAsJson")
mutant(NAME left_tables_stay_marked TESTS clio_objects_tests FILE adapters/objects/lua_machine.cpp
  FIND " && !states_.lost_marks()"
  REPLACE ""
  CAUGHT_BY "LuaObject.IsAskedAsIfItsStateHadBeenReadBack")
mutant(NAME reads_are_taken_at_their_word TESTS clio_objects_tests FILE adapters/objects/lua_machine.cpp
  FIND "function.leaves_state && !twice && !call.doubted"
  REPLACE "reading && !twice"
  CAUGHT_BY "LuaObject.IsNotBelievedByWhoeverChecksAnOrder")

# Which built-in object a user's object is.
mutant(NAME values_may_be_compared TESTS clio_objects_tests FILE adapters/objects/lua_text.cpp
  FIND "if (t == \"==\" || t == \"~=\") return t_[i + 1] == \"nil\" ? 2 : 0;"
  REPLACE "if (t == \"==\" || t == \"~=\") return 1;"
  CAUGHT_BY "AsBuiltIn.DoesNotTrustATextThatLooksAtValues" FEW)
mutant(NAME short_lists_tell_of_long_ones TESTS clio_objects_tests FILE checker/history/as_built_in.cpp
  FIND "if (most > alike_from && !grows_evenly(alike_from)) return std::nullopt;"
  REPLACE ""
  CAUGHT_BY "AsBuiltIn.TrustsNoStateThatCountsInAnotherWay")
mutant(NAME recognition_passes_for_the_script TESTS clio_objects_tests FILE checker/validate/validate.cpp
  FIND "? Confirmation::confirmed_on_built_in :" REPLACE "? Confirmation::confirmed :"
  CAUGHT_BY "AsBuiltIn.IsValidatedOnTheScriptOrSaysThatItIsNot")
mutant(NAME cores_are_closed_for_any_script TESTS clio_objects_tests FILE checker/validate/validate.cpp
  FIND "|| validate::not_closed(history, model, operations, budget).empty()) return alone;" REPLACE "|| true) return alone;"
  CAUGHT_BY "AsBuiltIn.IsValidatedOnTheScriptOrSaysThatItIsNot")

# Orders of long histories.
mutant(NAME insertion_forgets_real_time TESTS clio_objects_tests FILE checker/engines/linearizable/insertion.cpp
  FIND "return items_[i].settled < latest_call;"
  REPLACE "return i != i;"
  CAUGHT_BY "AsText/BuiltInObject.*:Of/LongHistories.*")
set(eager checker/engines/linearizable/eager.cpp)
mutant(NAME guesses_decide TESTS clio_objects_tests FILE ${eager}
  FIND "return !std::exchange(put_off_, {}).empty();"
  REPLACE "return false;"
  CAUGHT_BY "GrowingAnswers.AreOnlyAGuess")
mutant(NAME eager_search_forgets_duties TESTS clio_objects_tests FILE ${eager}
  FIND "return a.needs.within(b.needs) && a.spent.within(b.spent);"
  REPLACE "return a.spent.within(b.spent);"
  CAUGHT_BY "Of/EagerSearch.*")
mutant(NAME eager_search_forgets_unknown_operations TESTS clio_objects_tests FILE ${eager}
  FIND "return a.needs.within(b.needs) && a.spent.within(b.spent);"
  REPLACE "return a.needs.within(b.needs);"
  CAUGHT_BY "Of/EagerSearch.*")
mutant(NAME relieved_operations_change_nothing TESTS clio_objects_tests FILE ${eager}
  FIND "return items_[i].observes ? !config.needs.has(slot) : config.used.has(slot);"
  REPLACE "return !config.needs.has(slot);"
  CAUGHT_BY "Of/EagerSearch.*")
mutant(NAME unknown_answers_are_null TESTS clio_objects_tests FILE checker/engines/linearizable/object_search.cpp
  FIND "item.optional || !history.success(op)"
  REPLACE "false"
  CAUGHT_BY "UnknownAnswers.AreNotTakenForNull")
mutant(NAME names_of_a_list_are_names TESTS clio_history_tests FILE checker/history/value_bytes.cpp
  FIND "if (object.member(std::to_string(i)) == nullptr) return false;"
  REPLACE "return object.is_null();"
  CAUGHT_BY "ValueBytes.AreEqualWhereValuesAre")
