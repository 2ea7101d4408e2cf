// Exports of earlier releases, kept for compatibility.

export {
  /** @deprecated Use `productionLogProtocol`. */
  productionLogProtocol as deployedLog,
  /** @deprecated Use `productionProtocol`. */
  productionProtocol as deployed,
} from './simulation/protocols.js';

export {
  /** @deprecated Use `narrateLogStory`. */
  narrateLogStory as tellLogStory,
} from './stories/log-story.js';
export {
  /** @deprecated Use `narrateStory`. */
  narrateStory as tellStory,
} from './stories/render.js';
