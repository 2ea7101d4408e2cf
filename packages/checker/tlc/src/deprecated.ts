// Exports of earlier releases, kept for compatibility.

export {
  /** @deprecated Renamed to `cacheDirectory`. */
  cacheDirectory as cacheFolder,
} from './environment.js';
