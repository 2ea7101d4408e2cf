// Exports of earlier releases, kept for compatibility.

export {
  /** @deprecated Renamed to `MoveResult`. */
  type MoveResult as Happened,
} from './paxos/world.js';
export {
  /** @deprecated Use `productionLogProtocol`. */
  productionLogProtocol as deployedLog,
  /** @deprecated Use `productionProtocol`. */
  productionProtocol as deployed,
} from './simulation/protocols.js';
export {
  /** @deprecated Renamed to `ShrinkResult`. */
  type ShrinkResult as Shrunk,
} from './simulation/shrink.js';
export {
  /** @deprecated Renamed to `AcceptorPromise`. */
  type AcceptorPromise as Answer,
  /** @deprecated Renamed to `StoryEvent`. */
  type StoryEvent as Fact,
} from './stories/event.js';
export {
  /** @deprecated Use `narrateLogStory`. */
  narrateLogStory as tellLogStory,
} from './stories/log-story.js';
export {
  /** @deprecated Use `narrateStory`. */
  narrateStory as tellStory,
} from './stories/render.js';
export {
  /** @deprecated Renamed to `StoryState`. */
  type StoryState as Standing,
} from './stories/state.js';
export {
  /** @deprecated Renamed to `enabledMoves`. */
  enabledMoves as movesFrom,
  /** @deprecated Renamed to `queryResults`. */
  queryResults as answersIn,
  /** @deprecated Renamed to `StepContext`. */
  type StepContext as Surroundings,
} from './study/world.js';
