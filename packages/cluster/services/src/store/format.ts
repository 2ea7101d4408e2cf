import type { ApplicationFormat } from '@synod/log/internal';
import { decodeData } from '../protocol/data.js';
import { decodeEntry } from '../protocol/entry.js';
import { formats } from '../state/format.js';
import type { SessionStateMachine } from '../state/machine.js';
import type { Fields } from './parse-fields.js';
import { hasVersionGatedSettings, settingsFromNotes } from './settings.js';
import type { State } from './state.js';
import { stateQuery } from './state-machine.js';

/** Each command that changes the format contains one of these. Searching for them is much faster than decoding. */
const keywords = ['dropPrevious', 'setting '].map((word) => Buffer.from(word));

export function storeFormat(machine: SessionStateMachine): ApplicationFormat {
  return {
    ofCommand(entry) {
      const bytes = Buffer.from(entry.buffer, entry.byteOffset, entry.length);
      if (!keywords.some((word) => bytes.includes(word))) return 1;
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

function commandOf(bytes: Uint8Array): Fields {
  const entry = decodeEntry(bytes);
  try {
    return entry?.type === 'run' ? (Object(decodeData(entry.command)) as Fields) : {};
  } catch {
    // The command is malformed, which every release reports alike.
    return {};
  }
}
