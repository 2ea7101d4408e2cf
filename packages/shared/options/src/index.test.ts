import { expect, it } from 'vitest';
import { namesOf, unknownName } from './index.js';

it('reports an unknown option and lists the known ones', () => {
  const known = namesOf<{ id: string; data?: string }>()('id data');
  // @ts-expect-error data is missing.
  namesOf<{ id: string; data?: string }>()('id');
  // @ts-expect-error `date` is not a known option.
  namesOf<{ id: string }>()('id date');
  expect(unknownName({ id: 'a1', date: 'x' }, known, 'replicate')).toBe(
    'replicate has no option "date"; valid options: id, data.',
  );
  expect(unknownName({ id: 'a1', date: undefined }, known, 'replicate')).toBeUndefined();
  expect(unknownName(undefined, known, 'replicate')).toBeUndefined();
  expect(unknownName({ constructor: 1 }, known, 'replicate')).toContain('"constructor"');
});
