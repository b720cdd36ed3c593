module example

go 1.18

require clio v0.5.0

replace clio => ../../../go
