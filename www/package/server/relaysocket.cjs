// The pack step replaces this file with a bundle of `ws`, so an app need not install it.
'use strict'
module.exports = require('ws').WebSocket
