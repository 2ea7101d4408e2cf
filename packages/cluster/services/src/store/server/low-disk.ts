import { decodeData, encodeData } from '../../protocol/data.js';
import { decodeEntry, encodeEntry } from '../../protocol/entry.js';
import type { Result } from '../../protocol/results.js';
import type { Service } from '../../server/service.js';
import { store } from '../state-machine.js';

/** Keeps refused writes from filling the log while disks are low. A malformed put takes the sequence number of each. */
export function withoutRefusedData({ machine, send }: Service): Service['send'] {
  const rules = store();
  const mayGrow = (command: Uint8Array): boolean => {
    try {
      return rules.allowedWhenDiskFull?.(decodeData(command) as never) === false;
    } catch {
      return false;
    }
  };
  return (bytes, connection) => {
    const entry = machine.isLowDisk ? decodeEntry(bytes) : undefined;
    if (entry?.type !== 'run' || !mayGrow(entry.command)) return send(bytes, connection);
    return send(encodeEntry({ ...entry, command: encodeData({ type: 'put' }) }), connection).then(
      (outcome) => {
        // The mode may have ended before the put. A retry keeps the result of an attempt that was executed.
        const result = outcome.type === 'answered' ? (decodeData(outcome.answer) as Result) : {};
        if (!('refused' in result) || result.refused.code !== 'bad-request') return outcome;
        const refused = { code: 'no-room', message: 'the disks of the members were nearly full.' };
        return { type: 'answered', answer: encodeData({ refused }) };
      },
    );
  };
}
