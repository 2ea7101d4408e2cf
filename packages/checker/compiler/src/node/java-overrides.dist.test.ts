import { join } from 'node:path';
import { writeFiles } from '@synod/testing';
import { describe, expect, it } from 'vitest';
import { loadSpecification } from './load.js';

/** A `tlc2.overrides.TLCOverrides` that lists `acme.Fast`, which has `@TLAPlusOperator(identifier = "Bucket", module = "Hashing")`. */
const annotatedJar = Buffer.from(
  [
    'UEsDBBQAAAAIAFovm10Ll60QHQEAAIEBAAAPAAAAYWNtZS9GYXN0LmNsYXNzZVDLTgIxFD2XhyOICL7d6Q7YNNGljwRJjBoSjDHs',
    'y1Cw2OmQaYfv0pWJCz/AjzLeAjub3N70PNJ77s/v1zeAaxxVUUAxQqmGMjYIjZlcSGGknYrBaKZiT9i40lb7G0Kx1R5G2CRUZJwo',
    'cScds9TneiRs91LrvLR+KE2uygAhHEKpl44VayaEi1bfm/hcLIJE6GRuxMPacNn+R61wwslzbr1O1FA7PTKqa23qpdf8HeF05UoX',
    'Ksv0WDnx0u8+mdwN5iqTPs3YXmWc/ROtMs5ym8dvKoRK0nFueK7oXrpXbac4Q8SrCBMfo4Iq9y1+FVDjorAcvuuMNLmHbOXOJ+hj',
    'GbKCHTRYFuj6mi503pdck6vByC7zew77OHA4BP4AUEsDBBQAAAAIAFovm10sfW3IyQAAABcBAAAhAAAAdGxjMi9vdmVycmlkZXMv',
    'VExDT3ZlcnJpZGVzLmNsYXNzXU9NCwFRFD3XDI/xLdmwscPmla2PzZRSahakZPWMl0aDMpPfxUopfoAfJXemRO7ins69p845z9ft',
    'AWCAioUEDAEzhyRShNJWnZT01X4jndVWuyEh1ff2XjgkGK32XCBNKH5Ftq+CQMAiZJS703KkglAgR6iHvtuVh5M+Hr21DuRsYjsf',
    'IlAgNP4E418FwbQPa82eG80Rqq32cvJn2kMTWQ5PyHOTCLkA7yKzMiMxJjtX0AXRcLX4HL1rMOO3Zd4hFkYlMz3HGrwBUEsBAhQD',
    'FAAAAAgAWi+bXQuXrRAdAQAAgQEAAA8AAAAAAAAAAAAAAIABAAAAAGFjbWUvRmFzdC5jbGFzc1BLAQIUAxQAAAAIAFovm10sfW3I',
    'yQAAABcBAAAhAAAAAAAAAAAAAACAAUoBAAB0bGMyL292ZXJyaWRlcy9UTENPdmVycmlkZXMuY2xhc3NQSwUGAAAAAAIAAgCMAAAA',
    'UgIAAAAA',
  ].join(''),
  'base64',
);

/** An empty `Hashing.class`. */
const namedJar = Buffer.from(
  [
    'UEsDBBQAAAAIAFovm10AAAAAAgAAAAAAAAANAAAASGFzaGluZy5jbGFzcwMAUEsBAhQDFAAAAAgAWi+bXQAAAAACAAAAAAAAAA0A',
    'AAAAAAAAAAAAAIABAAAAAEhhc2hpbmcuY2xhc3NQSwUGAAAAAAEAAQA7AAAALQAAAAAA',
  ].join(''),
  'base64',
);

/** A class file with a field `Bucket`, and one method that has an attribute. */
function classWith(flags: number, name: string, descriptor: string): Buffer {
  const shorts = (...values: number[]) => values.flatMap((value) => [value >> 8, value & 0xff]);
  const pool = [name, descriptor, 'Bucket'].flatMap((text) => [
    1,
    ...shorts(text.length),
    ...Buffer.from(text),
  ]);
  const attributes = [1, 3, 0, 2, 0];
  const members = shorts(1, 9, 3, 2, ...attributes, 1, flags, 1, 2, ...attributes);
  return Buffer.from([
    ...shorts(0xcafe, 0xbabe, 0, 55, 4),
    ...pool,
    ...shorts(1, 0, 0, 1, 0),
    ...members,
    0,
    0,
  ]);
}

const moduleText = (name: string, body = ''): string => `---- MODULE ${name} ----\n${body}\n====`;

type Files = Parameters<typeof writeFiles>[0];

function load(body: string, files: Files, ...libraries: readonly string[]): Promise<unknown> {
  const dir = writeFiles({
    'spec/Root.tla': moduleText('Root', body),
    'spec/Hashing.tla': moduleText('Hashing', 'Bucket(n) == 0'),
    'lib/Shared.tla': moduleText('Shared'),
    ...files,
  });
  return loadSpecification(join(dir, 'spec/Root.tla'), {
    libraries: ['lib', ...libraries].map((name) => join(dir, name)),
  });
}

describe('a Java override', () => {
  it.each([
    ['', 'spec/Root.class'],
    ['EXTENDS Hashing', 'spec/Hashing.class'],
    ['H == INSTANCE Hashing', 'spec/Hashing.class'],
    ['EXTENDS Hashing', 'lib/Hashing.class'],
    ['EXTENDS Shared', 'spec/Shared.class'],
    ['EXTENDS Shared', 'lib/tlc2/module/Shared.class'],
    ['EXTENDS Shared', 'lib/tlc2/overrides/Shared.class'],
    ['EXTENDS Sequences', 'spec/Sequences.class'],
    ['EXTENDS Hashing', 'lib/tlc2/overrides/TLCOverrides.class'],
  ])('is rejected with "%s" and %s', async (body, file) => {
    await expect(load(body, { [file]: '' })).rejects.toMatchObject({
      code: 'java-override',
      place: { file: expect.stringContaining(file) },
      message: expect.stringContaining('synod tlc'),
    });
  });

  it.each([
    ['a.jar/Hashing.class', namedJar],
    ['a.jar/acme/Fast.class', annotatedJar],
  ])('is rejected in %s', async (file, jar) => {
    await expect(load('EXTENDS Hashing', { 'a.jar': jar }, 'a.jar')).rejects.toMatchObject({
      code: 'java-override',
      place: { file: expect.stringContaining(file) },
    });
  });

  it.each([
    ['', 'spec/Hashing.class'],
    ['EXTENDS Hashing', 'spec/Hashing.java'],
    ['EXTENDS SequencesExt', 'lib/tlc2/overrides/SequencesExt.class'],
    ['EXTENDS Sequences', 'lib/tlc2/module/Sequences.class'],
  ])('is accepted with "%s" and %s', async (body, file) => {
    await expect(load(body, { [file]: '' })).resolves.toMatchObject({ root: 'Root' });
  });

  it.each([
    ['a static method of an inherited operator', classWith(9, 'Bucket', '(I)I'), 'java-override'],
    ['a method that TLC may rename', classWith(9, 'Plus', '()Ltlc2/value/impl/Value;'), 'java-override'],
    ['an instance method', classWith(1, 'Bucket', '(I)I'), 'loaded'],
    ['a main method', classWith(9, 'main', '([Ljava/lang/String;)V'), 'loaded'],
  ])('depends on the methods of the class: %s', async (_, bytes, expected) => {
    const loading = load('EXTENDS Hashing, Naturals', { 'spec/Root.class': bytes });
    expect(
      await loading.then(
        () => 'loaded',
        (error: { code: string }) => error.code,
      ),
    ).toBe(expected);
  });

  it('is accepted if its annotations name a module that is not used', async () => {
    const files = { 'a.jar': annotatedJar, 'spec/Bucket.tla': moduleText('Bucket') };
    await expect(load('EXTENDS Bucket', files, 'a.jar')).resolves.toMatchObject({ root: 'Root' });
  });
});
