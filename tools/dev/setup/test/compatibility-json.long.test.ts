import { expect, it } from 'vitest';
import { thisClone } from '../compatibility/clone.js';
import { readStandaloneFields } from '../compatibility/json-fields.js';
import { missingNames, type Names, recorded } from '../compatibility/releases.js';

it.each(recorded<Names>('json-fields.json'))(
  'commands that need no cluster keep the JSON fields of release %s',
  async (_, fields) => {
    expect(missingNames(fields, await readStandaloneFields(thisClone))).toEqual([]);
  },
);
