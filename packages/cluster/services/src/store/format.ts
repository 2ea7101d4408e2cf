import { decodeData, encodeData } from '../protocol/data.js';
import { decodeEntry, reachesApplication } from '../protocol/entry.js';
import { formats, type OwnFormat } from '../state/format.js';
import type { SessionStateMachine } from '../state/machine.js';
import type { Fields } from './parse-fields.js';
import { hasVersionGatedSettings, settingsFromNotes } from './settings.js';
import type { State } from './state.js';
import { stateQuery } from './state-machine.js';

/** How most commands begin, after the size of their map. They never change the format, so they need not be decoded. */
const commonPrefixes = ['put', 'txn'].map((type) => encodeData({ type }).subarray(1));

export function storeFormat(machine: SessionStateMachine): ReturnType<OwnFormat> {
  return {
    ofCommand(entry) {
      const { type, dropPrevious, name, text } = uncommonCommandOf(entry);
      if (type === 'quota' && dropPrevious === true) return formats.dropPrevious;
      if (type !== 'note' || typeof name !== 'string' || typeof text !== 'string') return 1;
      return hasVersionGatedSettings(settingsFromNotes(new Map([[name, text]]))) ? formats.settings : 1;
    },
    ofState() {
      const { history, settings } = machine.query(stateQuery) as State;
      if (history.dropsPrevious) return formats.dropPrevious;
      return hasVersionGatedSettings(settings) ? formats.settings : 1;
    },
  };
}

function uncommonCommandOf(bytes: Uint8Array): Fields {
  const entry = reachesApplication(bytes) ? decodeEntry(bytes) : undefined;
  if (entry?.type !== 'run') return {};
  const { command } = entry;
  if (commonPrefixes.some((prefix) => prefix.every((byte, i) => byte === command[i + 1]))) return {};
  try {
    return Object(decodeData(command)) as Fields;
  } catch {
    // The command is malformed, which every release reports alike.
    return {};
  }
}
