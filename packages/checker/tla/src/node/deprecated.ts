// Exports of earlier releases, kept for compatibility.

export {
  /** @deprecated Renamed to `SearchStatistics`. */
  type SearchStatistics as Figures,
} from './export/manifest.js';
export {
  /** @deprecated Renamed to `ModuleFile`. */
  type ModuleFile as FoundModule,
} from './find-modules.js';
