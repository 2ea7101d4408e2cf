import { testPages } from './page.js';

testPages([['docs/start/specification-to-code.md']]);
