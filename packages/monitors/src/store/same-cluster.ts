import { InputError } from '@synod/tla';
import type { SegmentHeader } from './format.js';

/** @throws InputError if the header belongs to a different cluster than an earlier one */
export type ClusterCheck = (header: SegmentHeader, file: string) => void;

/** Creates the check that all segments, in all configurations, belong to one cluster. */
export function createClusterCheck(): ClusterCheck {
  const first = new Map<string, { readonly value: string; readonly file: string }>();
  return ({ cluster, identity = '' }, file) => {
    for (const [field, value] of Object.entries({ name: cluster, identity })) {
      if (value === '') continue;
      const known = first.get(field) ?? { value, file };
      first.set(field, known);
      if (known.value === value) continue;
      const message = `this file belongs to a different cluster than ${known.file} (its ${field} is "${value}", not "${known.value}"): use a separate trace directory for each cluster. A cluster gets a new identity after a restore or "synod member force".`;
      throw new InputError('together', message, { file });
    }
  };
}
