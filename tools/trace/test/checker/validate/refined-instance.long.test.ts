import { expect, it } from 'vitest';
import { createFixture, slow } from './fixtures.js';

const { write, validate } = createFixture();

it.each(['spec', 'tlc'])(
  'the %s engine refuses a false assumption of a refined instance',
  slow,
  async (engine) => {
    const body = "CONSTANT K VARIABLE x\nNext == x' = ~x\nSpec == x = TRUE /\\ [][Next]_x";
    write('A.tla', ['---- MODULE A ----', body, 'ASSUME Set == K', '====']);
    write('M.tla', ['---- MODULE M ----', body, 'I == INSTANCE A R == I!Spec', '====']);
    const trace = write('run.ndjson', ['{"trace":1,"spec":"M"}', '{"action":"Next"}']);
    const run = async (K: string): Promise<string> => {
      write('M.cfg', `CONSTANT K = ${K} SPECIFICATION Spec PROPERTY R`);
      const { status, stdout, stderr } = await validate([trace, '--spec', 'M.tla', '--engine', engine]);
      return `exit ${status}\n${stdout}${stderr}`;
    };
    expect(await run('FALSE')).toMatch(/^exit 2.*Set of A.*A\.tla:5 assumes K\..*guarantees.*substitution/s);
    expect(await run('TRUE')).toMatch(/^exit 0/);
  },
);
