import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, test } from 'vitest';
import { findModules, readModuleText } from './find-modules.js';

/** A zip archive with a comment. modules/Shop.tla is deflated; Json.tla and tlc2/overrides/Json.class are stored. */
const jar = [
  'UEsDBBQAAAAIAAAAIVyV/yLRLgAAAFYAAAAQAAAAbW9kdWxlcy9TaG9wLnRsYdPV1dVV8PV3CfVxVQjOyC9QAPJ1uQqKMpNTFWxt',
  'FYwhTCMQGyKojZ/msgUCLgBQSwMEFAAAAAAAAAAhXFcixvcbAAAAGwAAAAgAAABKc29uLnRsYS0tLS0gTU9EVUxFIEpzb24gLS0t',
  'LQo9PT09ClBLAwQUAAAAAAAAACFcAAAAAAAAAAAAAAAAGQAAAHRsYzIvb3ZlcnJpZGVzL0pzb24uY2xhc3NQSwECFAMUAAAACAAA',
  'ACFclf8i0S4AAABWAAAAEAAAAAAAAAAAAAAAgAEAAAAAbW9kdWxlcy9TaG9wLnRsYVBLAQIUAxQAAAAAAAAAIVxXIsb3GwAAABsA',
  'AAAIAAAAAAAAAAAAAACAAVwAAABKc29uLnRsYVBLAQIUAxQAAAAAAAAAIVwAAAAAAAAAAAAAAAAZAAAAAAAAAAAAAACAAZ0AAAB0',
  'bGMyL292ZXJyaWRlcy9Kc29uLmNsYXNzUEsFBgAAAAADAAMAuwAAANQAAAAJAGEgY29tbWVudA==',
].join('');

describe('findModules', () => {
  let dir: string;
  const pathTo = (...names: readonly string[]): string => join(dir, ...names);
  const write = (name: string, text: string | Uint8Array): void => writeFileSync(pathTo(name), text);

  beforeAll(() => {
    dir = mkdtempSync(join(tmpdir(), 'synod-modules-'));
    for (const name of ['spec', 'one', 'two', 'two/tlc2', 'two/tlc2/overrides']) mkdirSync(pathTo(name));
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

  afterAll(() => rmSync(dir, { recursive: true }));

  it("searches the specification's directory first, then the libraries in order", async () => {
    const find = findModules(pathTo('spec'), [pathTo('one'), pathTo('two')]);
    expect(await find('A')).toEqual({ text: 'A beside', file: pathTo('spec/A.tla') });
    expect(await find('B')).toEqual({ text: 'B in one', file: pathTo('one/B.tla'), hasJava: false });
    expect(await find('C')).toMatchObject({ text: 'C in two', hasJava: true });
    expect(await find('D')).toBeUndefined();
  });

  it('reads archives', async () => {
    const find = findModules(pathTo('spec'), [pathTo('shop.jar')]);
    const shop = await find('Shop');
    expect(shop).toMatchObject({ file: pathTo('shop.jar/modules/Shop.tla'), hasJava: false });
    expect(shop?.text.split('\n')[1]).toBe('price == 3');
    expect(await find('Json')).toMatchObject({ hasJava: true });
  });

  it('reports a missing or corrupt library', async () => {
    expect(() => findModules(pathTo('spec'), [pathTo('none')])).toThrow(
      'no such module directory or archive',
    );
    await expect(findModules(pathTo('spec'), [pathTo('text.jar')])('Shop')).rejects.toThrow(
      'not a zip archive',
    );
    await expect(findModules(pathTo('spec'), [pathTo('cut.jar')])('Shop')).rejects.toThrow('cannot extract');
  });
});

const dir = mkdtempSync(join(tmpdir(), 'synod-module-'));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

function file(content: string | Uint8Array): string {
  const path = join(dir, 'M.tla');
  writeFileSync(path, content);
  return path;
}

test('readModuleText decodes UTF-16, and returns undefined for a missing module', async () => {
  expect(await readModuleText(file(Buffer.from('\ufeff---- \u00fc', 'utf16le')))).toBe('---- \u00fc');
  expect(await readModuleText(join(dir, 'Other.tla'))).toBeUndefined();
});

test('readModuleText reports why a module cannot be read', async () => {
  await expect(readModuleText(dir)).rejects.toMatchObject({
    code: 'no-module',
    message: 'cannot read the module: it is a directory',
  });
  await expect(readModuleText(file(Buffer.from('a\nZ\u00fcrich', 'utf16le')))).rejects.toMatchObject({
    code: 'encoding',
    place: { line: 1 },
  });
});
