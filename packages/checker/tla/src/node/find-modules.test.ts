import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, test } from 'vitest';
import { readModuleText } from './index.js';
import { findModules } from './read-bytes.js';

/** A zip archive: modules/Shop.tla deflated, Json.tla and tlc2/overrides/Json.class as they are, and a comment. */
const jar = [
  'UEsDBBQAAAAIAAAAIVyV/yLRLgAAAFYAAAAQAAAAbW9kdWxlcy9TaG9wLnRsYdPV1dVV8PV3CfVxVQjOyC9QAPJ1uQqKMpNTFWxt',
  'FYwhTCMQGyKojZ/msgUCLgBQSwMEFAAAAAAAAAAhXFcixvcbAAAAGwAAAAgAAABKc29uLnRsYS0tLS0gTU9EVUxFIEpzb24gLS0t',
  'LQo9PT09ClBLAwQUAAAAAAAAACFcAAAAAAAAAAAAAAAAGQAAAHRsYzIvb3ZlcnJpZGVzL0pzb24uY2xhc3NQSwECFAMUAAAACAAA',
  'ACFclf8i0S4AAABWAAAAEAAAAAAAAAAAAAAAgAEAAAAAbW9kdWxlcy9TaG9wLnRsYVBLAQIUAxQAAAAAAAAAIVxXIsb3GwAAABsA',
  'AAAIAAAAAAAAAAAAAACAAVwAAABKc29uLnRsYVBLAQIUAxQAAAAAAAAAIVwAAAAAAAAAAAAAAAAZAAAAAAAAAAAAAACAAZ0AAAB0',
  'bGMyL292ZXJyaWRlcy9Kc29uLmNsYXNzUEsFBgAAAAADAAMAuwAAANQAAAAJAGEgY29tbWVudA==',
].join('');

describe('findModules', () => {
  let folder: string;
  const at = (...names: readonly string[]): string => join(folder, ...names);
  const write = (name: string, text: string | Uint8Array): void => writeFileSync(at(name), text);

  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'synod-modules-'));
    for (const name of ['spec', 'one', 'two', 'two/tlc2', 'two/tlc2/overrides']) mkdirSync(at(name));
    write('spec/A.tla', 'A beside');
    write('one/A.tla', 'A in one');
    write('one/B.tla', 'B in one');
    write('two/B.tla', 'B in two');
    write('two/C.tla', 'C in two');
    write('two/tlc2/overrides/C.java', '');
    write('shop.jar', Buffer.from(jar, 'base64'));
    write('text.jar', 'no archive');
    write('cut.jar', Buffer.from(jar, 'base64').fill(0, 60, 90));
  });

  afterAll(() => rmSync(folder, { recursive: true }));

  it('looks beside the specification first, then in the libraries in their order', async () => {
    const find = findModules(at('spec'), [at('one'), at('two')]);
    expect(await find('A')).toEqual({ text: 'A beside', file: at('spec/A.tla') });
    expect(await find('B')).toEqual({ text: 'B in one', file: at('one/B.tla'), hasJava: false });
    expect(await find('C')).toMatchObject({ text: 'C in two', hasJava: true });
    expect(await find('D')).toBeUndefined();
  });

  it('reads archives', async () => {
    const find = findModules(at('spec'), [at('shop.jar')]);
    const shop = await find('Shop');
    expect(shop).toMatchObject({ file: at('shop.jar/modules/Shop.tla'), hasJava: false });
    expect(shop?.text.split('\n')[1]).toBe('price == 3');
    expect(await find('Json')).toMatchObject({ hasJava: true });
  });

  it('says of a library what is wrong with it', async () => {
    expect(() => findModules(at('spec'), [at('none')])).toThrow('there is no such folder or archive');
    await expect(findModules(at('spec'), [at('text.jar')])('Shop')).rejects.toThrow('it is no zip archive');
    await expect(findModules(at('spec'), [at('cut.jar')])('Shop')).rejects.toThrow('cannot be unpacked');
  });
});

const folder = mkdtempSync(join(tmpdir(), 'synod-module-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function file(content: string | Uint8Array): string {
  const path = join(folder, 'M.tla');
  writeFileSync(path, content);
  return path;
}

test('a module is read in whatever its editor wrote, and a missing one is none', async () => {
  expect(await readModuleText(file(Buffer.from('\ufeff---- \u00fc', 'utf16le')))).toBe('---- \u00fc');
  expect(await readModuleText(join(folder, 'Other.tla'))).toBeUndefined();
});

test('what cannot be read says why', async () => {
  await expect(readModuleText(folder)).rejects.toMatchObject({
    code: 'no-module',
    message: 'the module cannot be read: it is a folder, not a file',
  });
  await expect(readModuleText(file(Buffer.from('a\nZ\u00fcrich', 'latin1')))).rejects.toMatchObject({
    code: 'encoding',
    place: { line: 2 },
  });
});
