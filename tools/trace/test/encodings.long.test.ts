// Every kind of input, in every encoding. Each refused file has a twin that passes.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, it, onTestFinished } from 'vitest';
import { type Run, synod } from './synod.js';

const module = `---- MODULE M ----
EXTENDS Json
CONSTANT Name
VARIABLE x
Init == x = "café"
Say(word) == x' = word
Next == Say("café") \\/ Say("thé")
Inv == Name = "café"
Loaded == JsonDeserialize("data.json").name = Name
====
`;
const plain: Readonly<Record<string, string>> = {
  'M.tla': module,
  'M.cfg': 'INIT Init NEXT Next\nCONSTANT Name = "café"\nINVARIANT Inv Loaded\n',
  'data.json': '{\n"name": "café"}\n',
  'run.ndjson': '{"trace":1,"spec":"M"}\n{"action":"Say","params":{"word":"thé"}}\n',
  'run.itf.json': '{"vars":["x"],\n"states":[{"x":"café"},{"x":"thé"}]}\n',
  'app.log': '{"msg":"said","word":"thé"}\n',
  'app.map.json':
    '{"map":1,"spec":"M","lines":[\n{"when":{"$.msg":"said","$.word":"thé"},"action":"Say","params":{"word":"$.word"}}]}\n',
  'history.edn': `{:process 0 :type :invoke :f :write :value "thé"}
{:process 0 :type :ok :f :write :value "thé"}
`,
  'history.json': `{"process":0,"type":"invoke","f":"write","value":"thé"}
{"process":0,"type":"ok","f":"write","value":"thé"}
`,
  'history.log': 'INFO 0 :invoke :write "thé"\nINFO 0 :ok :write "thé"\n',
};

const explore = ['explore', 'M.tla'];
const validate = (...args: string[]): string[] => ['validate', '--spec', 'M.tla', ...args];
const mapped = validate('--map', 'app.map.json', 'app.log');
const history = (file: string): string[] => [
  'history',
  '--object',
  'register',
  '--allow',
  'no-responses',
  file,
];

function run(
  args: readonly string[],
  files: Record<string, Uint8Array | string>,
  input?: Uint8Array,
): Promise<Run> {
  const cwd = mkdtempSync(join(tmpdir(), 'synod-encodings-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  for (const [name, content] of Object.entries({ ...plain, ...files }))
    writeFileSync(join(cwd, name), content);
  return synod(args, { cwd, ...(input && { input }) });
}

function expectPass({ status, stdout, stderr }: Run): void {
  expect(status, stdout + stderr).toBe(0);
}

function expectRefusal({ status, stdout, stderr }: Run, message: RegExp): void {
  expect(stdout + stderr).toMatch(message);
  expect(status).not.toBe(0);
}

const utf16 = (text: string): Buffer => Buffer.from(text, 'utf16le');
const latin1 = (text: string): Buffer => Buffer.from(text, 'latin1');
const noMark = /UTF-16\s+without\s+a\s+byte-order\s+mark/;

describe.each([
  { file: 'M.tla', line: 5, args: explore },
  { file: 'M.cfg', line: 2, args: explore },
  { file: 'data.json', line: 2, args: explore },
  { file: 'run.ndjson', line: 2, args: validate('run.ndjson') },
  { file: 'run.itf.json', line: 2, args: validate('run.itf.json') },
  { file: 'app.log', line: 1, args: mapped },
  { file: 'app.map.json', line: 2, args: mapped },
  { file: 'history.edn', line: 1, args: history('history.edn') },
  { file: 'history.json', line: 1, args: history('history.json') },
  { file: 'history.log', line: 1, args: history('history.log') },
])('$file', ({ file, line, args }) => {
  const text = plain[file] as string;

  it('is read with every byte-order mark', async () => {
    const marked = `\ufeff${text}`;
    for (const bytes of [text, marked, utf16(marked), utf16(marked).swap16()])
      expectPass(await run(args, { [file]: bytes }));
  });

  it('is refused in UTF-16 without a mark', async () => {
    for (const bytes of [utf16(text), utf16(text).swap16()])
      expectRefusal(await run(args, { [file]: bytes }), noMark);
  });

  it('is refused with the line of a value in Latin-1, or in broken UTF-16', async () => {
    const message = new RegExp(`${file}:${line}\\b.*not\\s+valid\\s+UTF-8`, 's');
    for (const bytes of [latin1(text), utf16(`\ufeff${text.replace('é', '\ud800')}`)])
      expectRefusal(await run(args, { [file]: bytes }), message);
  });

  it('may have a correctly encoded U+FFFD or noncharacter', async () => {
    const files = Object.entries(plain).map(([name, content]) => [
      name,
      content.replaceAll('é', '\ufffd\ufdd0'),
    ]);
    expectPass(await run(args, Object.fromEntries(files)));
  });
});

it.each([
  { file: 'M.tla', comment: 'André\n', args: explore },
  { file: 'M.cfg', comment: '\\* André\n(* è *)', args: explore },
  { file: 'history.edn', comment: '; André\n', args: history('history.edn') },
  { file: 'history.json', comment: '// André\n# è\n', args: history('history.json') },
  { file: 'history.log', comment: 'INFO André starts\n', args: history('history.log') },
])('ignores Latin-1 in a comment of $file', async ({ file, comment, args }) => {
  expectPass(
    await run(args, { [file]: Buffer.concat([latin1(comment), Buffer.from(plain[file] as string)]) }),
  );
});

it('does not skip a logged event that has invalid bytes between its fields', async () => {
  const text = 'INFO 0 :invoke :write 1\nINFO 0 :ok\u00a0:write 1\n';
  expectPass(await run(history('history.log'), { 'history.log': text }));
  expectRefusal(await run(history('history.log'), { 'history.log': latin1(text) }), /:2: .*not valid UTF-8/);
});

it('ignores Latin-1 in the comments within a module', async () => {
  const [start, end] = module.split('VARIABLE') as [string, string];
  const bytes = Buffer.concat([Buffer.from(start), latin1('(* é *) \\* è\n'), Buffer.from(`VARIABLE${end}`)]);
  expectPass(await run(explore, { 'M.tla': bytes }));
});

it.each([[[]], [['--follow']]])(
  'applies the same rules to gzip on standard input, with %j',
  async (flags) => {
    const trace = plain['run.ndjson'] as string;
    const args = validate(...flags, '-');
    expectPass(await run(args, {}, gzipSync(utf16(`\ufeff${trace}`))));
    expectRefusal(await run(args, {}, gzipSync(utf16(trace))), noMark);
    expectRefusal(await run(args, {}, gzipSync(latin1(trace))), /:2: .*not valid UTF-8/);
  },
);
