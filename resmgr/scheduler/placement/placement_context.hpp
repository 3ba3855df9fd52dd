// The objects that the placement of one resource works with. Internal to this directory.
#pragma once

#include "resmgr/scheduler/placement/assignment_table.hpp"
#include "resmgr/scheduler/placement/colocation_graph.hpp"
#include "resmgr/scheduler/placement/node_chooser.hpp"
#include "resmgr/scheduler/placement/placement_queue.hpp"
#include "resmgr/scheduler/placement/primary_scores.hpp"
#include "resmgr/scheduler/placement/score_calculator.hpp"
#include "resmgr/scheduler/scores/base_scores.hpp"
#include "resmgr/scheduler/scores/score_recorder.hpp"

namespace relevo::scheduler {

/// Refers to the objects that place_resources() creates. Placing a resource can change only `assignments` and `log`.
struct PlacementContext {
  const ClusterState& cluster;
  const BaseScores& base_scores;
  const ColocationGraph& colocations;
  const PlacementQueue& queue;
  const NodeChooser& chooser;
  const PrimaryScores& primary_scores;
  const ScoreCalculator& calculator;
  AssignmentTable& assignments;
  ScoreRecorder& log;
};

}  // namespace relevo::scheduler
