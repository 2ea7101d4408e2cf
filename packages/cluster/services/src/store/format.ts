import { decodeData, encodeData } from '../protocol/data.js';
import { commandOffset, decodeEntry, reachesApplication } from '../protocol/entry.js';
import { formats, type OwnFormat } from '../state/format.js';
import type { SessionStateMachine } from '../state/machine.js';
import type { Fields } from './parse-fields.js';
import { hasVersionGatedSettings, settingsFromNotes } from './settings.js';
import type { State } from './state.js';
import { stateQuery } from './state-machine.js';

/** How most commands begin, after the size of their map. They never change the format, so they need not be decoded. */
const putPrefix = encodeData({ type: 'put' }).subarray(1);
const txnPrefix = encodeData({ type: 'txn' }).subarray(1);

export function storeFormat(machine: SessionStateMachine): ReturnType<OwnFormat> {
  return {
    ofCommand(entry) {
      if (hasPrefix(entry, putPrefix) || hasPrefix(entry, txnPrefix)) return 1;
      const { type, dropPrevious, name, text } = commandOf(entry);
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

function hasPrefix(entry: Uint8Array, prefix: Uint8Array): boolean {
  for (let i = 0; i < prefix.length; i += 1) if (entry[commandOffset + 1 + i] !== prefix[i]) return false;
  return true;
}

function commandOf(bytes: Uint8Array): Fields {
  const entry = reachesApplication(bytes) ? decodeEntry(bytes) : undefined;
  if (entry?.type !== 'run') return {};
  try {
    return Object(decodeData(entry.command)) as Fields;
  } catch {
    // The command is malformed, which every release reports alike.
    return {};
  }
}
