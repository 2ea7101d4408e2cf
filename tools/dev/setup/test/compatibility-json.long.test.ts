import { expect, it } from 'vitest';
import { thisClone } from '../compatibility/clone.js';
import { readStandaloneFields } from '../compatibility/json-fields.js';
import { missingNames, type Names, recorded } from '../compatibility/releases.js';

/** Deadlock was this run's only waived check, and is listed only on request. The run of paxos.ndjson covers the field. */
const withoutWaiver = /^validate \S+forgotten-promise\.ndjson: .*\.unchecked\[\]\.waiver: string$/;

it.each(recorded<Names>('json-fields.json'))(
  'commands that need no cluster keep the JSON fields of release %s',
  async (_, fields) => {
    const missing = missingNames(fields, await readStandaloneFields(thisClone));
    expect(missing.filter((name) => !withoutWaiver.test(name))).toEqual([]);
  },
);
