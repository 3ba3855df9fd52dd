// One statement becomes an element of the draft: the new one is made, what it holds moves into it, and it takes its
// place.
#pragma once

#include "cli/crm/words.hpp"

namespace relevo::cli::crm {

class Builder {
 public:
  Builder(verbs::Draft& draft, Rest words, std::string name, Existing existing, const FindAgent& find_agent,
          verbs::Change& change)
      : draft_(draft),
        words_(words),
        name_(std::move(name)),
        existing_(existing),
        find_agent_(find_agent),
        change_(change) {}

  void node();
  void primitive(const char* tag);
  void collection(const char* tag, bool promotable);
  void tag();
  void location();
  void colocation();
  void order();
  void ticket();
  /// Options are added to those that are there, unless the whole is replaced.
  void options(const char* section, const char* tag, const char* usual_id);
  /// An element that this language has no words for.
  void raw();

 private:
  static bool is_block_word(const std::string& word);
  /// A new, empty element, in the place of an old one of that id. Nothing when there must be no old one.
  pugi::xml_node begin(const char* section, const char* tag, const std::string& id, pugi::xml_node old = {});
  /// What was in the old element and is not named any more stands by itself again.
  void release_members(pugi::xml_node element, const std::vector<std::string>& members);
  void blocks(pugi::xml_node element, const char* parameters);
  pugi::xml_node operation(pugi::xml_node element, const std::string& id);
  void set_score(pugi::xml_node element, const std::string& id, const std::string& score);
  void rule(pugi::xml_node element);
  /// Options among the members are attributes of the constraint.
  std::vector<std::string> take_members(pugi::xml_node element);
  void relate(pugi::xml_node element, const char* first, const char* first_role, const char* second,
              const char* second_role, const char* set_role);
  void add_sets(pugi::xml_node element, const std::vector<std::string>& members, const char* role_name);

  verbs::Draft& draft_;
  Rest words_;
  std::string name_;
  Existing existing_;
  const FindAgent& find_agent_;
  verbs::Change& change_;
};

}  // namespace relevo::cli::crm
