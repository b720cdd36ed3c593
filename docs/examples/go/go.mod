module example

go 1.18

require clio v0.9.0

replace clio => ../../../go
